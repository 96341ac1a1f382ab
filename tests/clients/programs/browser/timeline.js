// Reads the timeline of a violated history or run with the mouse, the keys and a finger: node timeline.js WHAT FILE FOLDER.
/* global View, Lanes, Run, Order, document, OffscreenCanvas, innerHeight, scrollTo, scrollY */
const assert = require('node:assert/strict')
const path = require('node:path')
const { pathToFileURL } = require('node:url')
const { open, visit, event, row, settled, press, texts } = require('./reader')

// The words of the wrong answer, the state before it, and a search that finds its row.
const EXPECTED = {
  history: { wrong: /^ka: read 1$/, state: /^ka = 2$/, search: 'line 46' },
  set: { wrong: /^s: read \{1, 2, 16 more, 19, 20\}$/, state: /^s = \{1, 2, 3, 4, 11 more/, answer: /answer: \{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11,/ },
  keys: { wrong: /^\d+: (get|cas) /, state: /^key \d+ = / },
  log: { wrong: /^(read \d+|end of the log) ⇒ /, state: /^the log ends at \d+$/ },
}

// The place of an operation's bar in the window, as far as it is within the diagram.
const barOf = (page, index) => page.evaluate(index => {
  const [operation, box] = [Run.operations[index], Lanes.canvas.getBoundingClientRect()]
  const x = at => Math.min(Math.max(Lanes.toX(View.x(at)), Lanes.GUTTER), box.width)
  return { left: box.x + x(operation.invoke), right: box.x + x(operation.end < 0 ? Run.n - 1 : operation.end), y: box.y + Lanes.barTop(operation) + 2 }
}, index)

// How far the colour of a bar is from that of the ground.
const strength = (page, index) => page.evaluate(index => {
  const operation = Run.operations[index]
  const [left, right] = [operation.invoke, operation.end].map(at => Math.max(Lanes.toX(View.x(at)), Lanes.GUTTER))
  const copy = new OffscreenCanvas(Lanes.canvas.width, Lanes.canvas.height).getContext('2d')
  copy.drawImage(Lanes.canvas, 0, 0)
  const { data } = copy.getImageData(left + 1, Lanes.barTop(operation), Math.max(right - left - 2, 1), 1)
  return [...data].map(value => 255 - value).sort((a, b) => a - b)[data.length >> 1]
}, index)

const isInSight = (page, index) => page.evaluate(index => {
  const box = Lanes.of[Run.operations[index].place].label.getBoundingClientRect()
  return box.top >= 0 && box.bottom <= innerHeight + 1
}, index)

async function findsTheConflict(page, wrong) {
  const lanes = (await page.locator('#labels div:visible').allInnerTexts()).filter(name => name !== 'faults')
  assert.deepEqual(lanes.slice(0, wrong.clients.length).sort(), wrong.clients, 'the lanes of the conflict come first')
  await page.locator('#lanes').focus()
  await press(page, 'Home')
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight))
  await page.locator('#violation').click()
  await settled(page)
  assert.equal(await row(page), wrong.end)
  assert.ok(await isInSight(page, wrong.index))
}

async function followsTheOrder(page, wrong) {
  await press(page, 'w')
  const [all, width] = [await texts(page), await page.evaluate(() => Lanes.canvas.clientWidth)]
  const shown = all.map(({ text }) => text)
  assert.ok(shown.includes(`✕ before it: ${wrong.state}`) && shown.includes(wrong.words), shown.join('\n'))
  assert.deepEqual(all.filter(({ text, left, right }) => text.endsWith('…') && left > 60 && right < width - 20), [], 'only the window cuts a label')
  assert.match(await page.locator('#ordered').innerText(), /^The longest valid order/)
  assert.match(await page.locator('#turns li').last().innerText(), /✕[^]*cannot follow/)
  await press(page, 'O')
  const last = await page.evaluate(() => Order.steps().length - 1)
  const state = await page.evaluate(number => Order.steps()[number - 1].state, last)
  // The words of a long state differ at the wrong answer, where they have the elements of the violation.
  const ends = words => (words.includes(' more') ? [words.split(', ')[0], words.split(', without ')[0].split(', ').at(-1)] : [words])
  assert.deepEqual(ends(state), ends(wrong.state))
  assert.ok((await event(page)).endsWith(`step ${last} of the order; after it: ${state}`), await event(page))
  assert.ok((await texts(page)).some(({ text }) => text === `${last}. ${state}`))
  await press(page, 'v')
}

async function pointsAtTheBar(page, wrong, answer) {
  const { left, right, y } = await barOf(page, wrong.index)
  assert.ok(right - left > 50, 'the middle is far from both ends')
  for (const share of [0.1, 0.3, 0.5, 0.7, 0.9]) {
    await page.mouse.move(left + (right - left) * share, y)
    const tip = await page.locator('#tip').innerText()
    assert.ok(tip.includes(wrong.words) && tip.includes(`before it: ${wrong.state}`), tip)
    assert.match(tip, answer ?? /called at .+, returned at /)
  }
  await page.evaluate(() => View.select(View.row - 1))
  await page.mouse.click((left + right) / 2, y)
  await settled(page)
  assert.equal(await row(page), wrong.end)
}

async function choosesTheKey(page, wrong) {
  // The click on the bar has chosen its key.
  const menu = page.locator('#key')
  assert.match(await menu.evaluate(menu => menu.selectedOptions[0].text), /\(violated\)$/)
  const other = await page.evaluate(wrong => {
    const own = new Set(Run.keys.all[View.key][1])
    const others = Run.operations.filter(it => !own.has(it.index) && it.ending === 0 && Lanes.of[it.place] !== null)
    const [{ index, end }] = others.sort((a, b) => Math.abs(a.end - wrong) - Math.abs(b.end - wrong))
    return { index, end }
  }, wrong.end)
  await page.evaluate(end => View.select(end), other.end)
  await press(page, 'w')
  const pale = await strength(page, other.index)
  await press(page, 'k')
  const strong = await strength(page, other.index)
  assert.ok(pale * 3 < strong, `${pale} and ${strong}`)
  assert.equal(await menu.inputValue(), '-1')
  await press(page, 'k')
  assert.equal(await strength(page, other.index), strong)
  assert.doesNotMatch(await page.locator('#ordered').innerText(), new RegExp(`\\(${wrong.key}\\)`))
  await menu.selectOption({ label: `${wrong.key} (violated)` })
  await settled(page)
  assert.equal(await strength(page, other.index), pale)
  await menu.selectOption('-1')
  await page.locator('#query').fill('no event has these words')
  await page.waitForFunction(() => View.terms.length > 0)
  await settled(page)
  assert.equal(await strength(page, other.index), pale, 'a search fades the bars too')
}

async function searches(page, wrong, query) {
  await page.locator('#query').fill(query)
  await page.waitForFunction(query => View.query === query, query)
  await settled(page)
  assert.equal(await page.evaluate(() => Run.timeOf(View.row)), wrong.time)
  assert.ok(await page.locator('#rows .row').count() > 1)
}

async function swipes(url, folder, wrong) {
  const { context, complaints, close } = await open(folder, 'light', { viewport: { width: 390, height: 700 }, hasTouch: true, isMobile: true })
  const page = await visit(context, url)
  await page.locator('#conflict .step').last().tap()
  await settled(page)
  assert.ok(await page.evaluate(() => Lanes.of[Run.place[View.row]].label.getBoundingClientRect().bottom <= innerHeight + 1))
  await page.locator('#violation').tap()
  await settled(page)
  assert.ok(await isInSight(page, wrong.index))
  const [{ y }, before] = [await barOf(page, wrong.index), await page.evaluate(() => scrollY)]
  const session = await context.newCDPSession(page)
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 200, y }] })
  for (const step of [1, 2, 3, 4, 5]) await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: 200, y: y - 18 * step }] })
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await page.waitForFunction(before => scrollY > before + 40, before)
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390)
  assert.deepEqual(complaints, [])
  await close()
}

async function read(what, file, folder) {
  const [url, expected] = [pathToFileURL(file).href, EXPECTED[what]]
  const { context, complaints, close } = await open(folder, 'light')
  const page = await visit(context, url)
  await page.screenshot({ path: path.join(folder, 'opened.png') })
  const wrong = await page.evaluate(() => {
    const conflict = Run.finding.conflict.map(([index]) => index)
    const { index, state } = Run.stops.find(stop => conflict.includes(stop.index))
    const { end, text } = Run.operations[index]
    const clients = [...new Set(conflict.map(index => Run.places[Run.operations[index].place]))].sort()
    const [key] = Run.keys.all.find(([, operations]) => operations.includes(index))
    return { index, state, end, clients, key, words: Run.texts[text], time: Run.timeOf(end), keys: Run.keys.all.length }
  })
  assert.match(wrong.words, expected.wrong)
  assert.match(wrong.state, expected.state)
  await findsTheConflict(page, wrong)
  await followsTheOrder(page, wrong)
  await pointsAtTheBar(page, wrong, expected.answer)
  await page.screenshot({ path: path.join(folder, 'order.png') })
  assert.equal(wrong.keys > 1, what !== 'log' && what !== 'set')
  if (wrong.keys > 1) await choosesTheKey(page, wrong)
  await page.evaluate(() => View.select(0))
  await searches(page, wrong, expected.search ?? wrong.time)
  assert.deepEqual(complaints, [])
  await close()
  await swipes(url, folder, wrong)
}

read(...process.argv.slice(2)).then(() => process.exit(0), error => {
  console.error(error)
  process.exit(1)
})
