// Finds lines, keys, outages, states and runs on the pages of a folder: node navigation.js WHAT FOLDER.
/* global View, Lanes, Run, Order, Bars, Choice, Plots, document, innerHeight */
const assert = require('node:assert/strict')
const fs = require('node:fs')
const path = require('node:path')
const { pathToFileURL } = require('node:url')
const { open, visit, event, settled, press, texts } = require('./reader')

const [what, folder] = process.argv.slice(2)
const addressOf = name => pathToFileURL(path.join(folder, `${name}.html`)).href
const range = (first, last) => Array.from({ length: last - first + 1 }, (_, index) => first + index)

async function search(page, query) {
  await page.locator('#query').fill(query)
  await page.waitForFunction(query => View.query === query, query)
  await settled(page)
}

// The selected operation, and whether its bar is drawn in strong colours on the screen.
const selection = page => page.evaluate(() => {
  const operation = Bars.operationAt(View.row)
  const bar = Bars.barOf(operation)
  const y = Lanes.canvas.getBoundingClientRect().top + bar?.top
  return { client: Run.places[operation.place], words: Run.texts[operation.text], isInSight: y >= 0 && y < innerHeight && Choice.has(operation.index) }
})

async function lines(context) {
  for (const name of ['timed', 'logged', 'unsorted', 'crowd', 'broadcast', 'kafka', 'log']) {
    const page = await visit(context, addressOf(name))
    const all = fs.readFileSync(path.join(folder, name), 'utf8').split('\n')
    for (const number of name === 'crowd' ? [1, 130, 65, 131] : range(1, all.length)) {
      const client = /(?:^|:process |"client":)(\d+)/.exec(all[number - 1])?.[1]
      const before = await event(page)
      await page.evaluate(number => View.search(`line ${number}`), number)
      await settled(page)
      const [found, where] = [await page.locator('#matches').innerText(), `${name}:${number}`]
      if (client === undefined) {
        assert.deepEqual([found, await event(page)], [`no operation in line ${number}`, before], where)
        continue
      }
      const selected = await selection(page)
      assert.deepEqual([found, selected.client, selected.isInSight], ['', `c${client}`, true], where)
      assert.match(await event(page), new RegExp(`\\n(line ${number}|lines ${number} and \\d+|lines \\d+ and ${number}) of the file`), where)
    }
    if (name === 'timed') await pointsAtLine(page)
    await page.close()
  }
}

async function pointsAtLine(page) {
  await search(page, 'line 6')
  assert.equal((await selection(page)).words, 'write 3 not done')
  const { x, y } = await page.evaluate(() => {
    const [{ begin, end, top }, box] = [Bars.barOf(Bars.operationAt(View.row)), Lanes.canvas.getBoundingClientRect()]
    return { x: box.x + (begin + end) / 2, y: box.y + top + 5 }
  })
  await page.mouse.move(x, y)
  assert.match(await page.locator('#tip').innerText(), /write 3 not done[^]*lines 6 and 8 of the file/)
  assert.match(await page.locator('#conflict').innerText(), /read 7.* lines 10 and 11/)
}

async function keys(context) {
  const page = await visit(context, addressOf('keys'))
  const shows = async (key, words) => {
    await settled(page)
    const selected = await selection(page)
    assert.match(selected.words, words)
    assert.ok(selected.isInSight, selected.words)
    assert.match(await page.locator('#ordered').innerText(), new RegExp(`\\(${key}\\)$`))
  }
  const choose = label => page.locator('#key').selectOption({ label })
  await shows('a', /^a: get 1$/)
  await page.locator('#violation').click()
  await shows('c', /^c: get 1$/)
  await choose('b')
  await shows('b', /^b: /)
  await page.locator('#violation').click()
  await shows('c', /^c: get 1$/)
  await choose('a (violated)')
  await shows('a', /^a: get 1$/)
  await page.locator('#further .step').last().click()
  await shows('c', /^c: get 1$/)
  await search(page, 'line 50')
  await shows('b', /^b: put 9$/)
  await search(page, 'key c')
  await shows('c', /^c: get 1$/)
  // The wrong answer of the chosen key comes before an earlier one of another key.
  await page.evaluate(() => View.select(0))
  await page.locator('#violation').click()
  await shows('c', /^c: get 1$/)
  await page.locator('#conflict .step').last().click()
  await shows('a', /^a: get 1$/)
}

async function mark(context) {
  const page = await visit(context, addressOf('mark'))
  for (const [line, count] of [[200, 0], [126, 1], [20, 0], [240, 0]]) {
    await search(page, `line ${line}`)
    const marks = (await texts(page)).filter(({ text }) => text.startsWith('✕ before it'))
    assert.equal(marks.length, count, `line ${line}`)
  }
}

// The bars of the operations that are under way in the middle of the window, and the places at which they should end.
const barsUnderWay = page => page.evaluate(() => {
  const middle = View.rowAt((View.from + View.to) / 2)
  return Run.operations.filter(({ invoke, end }) => invoke < middle && end >= middle).map(operation => {
    const { end, top, height } = Bars.barOf(operation)
    return { end, top, height, expected: Math.min(Lanes.toX(View.x(operation.end)), Lanes.canvas.clientWidth + 4) }
  })
})

async function depths(context) {
  for (const [name, least] of [['run', 10], ['deep', 300]]) {
    const page = await visit(context, addressOf(name))
    if (name === 'run') await page.locator('#outages button').first().click()
    else await page.locator('#all').click()
    await settled(page)
    const bars = (await barsUnderWay(page)).sort((one, other) => one.top - other.top)
    assert.ok(bars.length >= least, `${bars.length} operations are under way`)
    assert.deepEqual(bars.filter(({ end, expected }) => Math.abs(end - expected) > 1.5), [], 'each bar ends at its return')
    assert.deepEqual(bars.slice(1).filter(({ top }, index) => top < bars[index].top + bars[index].height - 0.01), [], 'no bar covers another')
    await page.screenshot({ path: path.join(folder, `${name}.png`) })
    if (name === 'run') continue
    assert.ok(await page.evaluate(() => Lanes.height()) < 1000)
    await search(page, 'line 250')
    assert.equal(await page.evaluate(() => Bars.barOf(Bars.operationAt(View.row)).height), 13, 'the selected bar has room for its label')
  }
}

async function outage(context) {
  const page = await visit(context, addressOf('outage'))
  await page.locator('#key').selectOption({ label: '1' })
  await page.locator('#outages button').first().click()
  await settled(page)
  const failed = await page.evaluate(() => Run.operations.filter(it => it.ending === 1 && Bars.barOf(it) !== undefined && Choice.has(it.index))
    .map(it => `${Run.keys.all[Choice.keyOf(it.index)][0]} has ${Run.texts[it.text]}`))
  const count = words => failed.filter(found => found === words).length
  const kinds = ['0 has 0: write 1 not done', '1 has 1: write 1 not done', '0 has 0: read not done', '1 has 1: read not done']
  assert.deepEqual(kinds.map(count), [10, 10, 5, 5], failed.join('\n'))
  assert.equal(await page.locator('#notes li').count(), 0)
}

async function states(context) {
  const grown = last => range(10, last).map(number => `x${number}`).join('')
  const expected = {
    set: [`{${range(1, 30).filter(element => element !== 12).join(', ')}}`, `{${range(1, 30).join(', ')}}`],
    queue: [`[${range(1, 29).reverse().join(', ')}]`, `[${range(1, 30).reverse().join(', ')}]`],
    text: [grown(39), grown(38)],
  }
  for (const [name, [last, earlier]] of Object.entries(expected)) {
    const page = await visit(context, addressOf(name))
    const [summary, whole] = [page.locator('#state summary'), page.locator('#state p')]
    assert.equal(await summary.innerText(), 'the whole state before the wrong answer')
    await summary.click()
    await page.waitForFunction(() => document.querySelector('#state p').textContent !== '')
    assert.equal(await whole.innerText(), last)
    await press(page, 'O')
    await press(page, 'O')
    assert.equal(await summary.innerText(), `the whole state after step ${await page.evaluate(() => Order.steps().length - 2)}`)
    assert.equal(await whole.innerText(), earlier)
    await page.screenshot({ path: path.join(folder, `${name}.png`) })
    await page.locator('#turns .step').first().click()
    await settled(page)
    assert.ok(!await summary.isVisible(), 'a short state has nothing to expand')
  }
}

async function rate(context) {
  for (const name of ['third', 'hundredth']) {
    const page = await visit(context, addressOf(name))
    await page.locator('#plot').hover({ position: { x: await page.evaluate(() => Plots.toX(Run.plots.duration)), y: 240 } })
    const tip = await page.locator('#tip').innerText()
    const perSecond = Number(/([\d.]+)\/s ok/.exec(tip)[1])
    assert.ok(perSecond >= 95 && perSecond <= 135, tip)
  }
}

async function sweep(context) {
  const page = await context.newPage()
  await page.goto(addressOf('swept/index'))
  const headings = await page.locator('h2').allInnerTexts()
  assert.deepEqual(headings.slice(0, 4), ['Failures, by what they have in common', 'Properties', 'Every run', 'Availability'])
  const [first, second] = [0, 1].map(index => page.locator('#heat td.bad').nth(index))
  for (const leave of [() => first.click(), () => first.press('Enter'), () => page.getByText('the page of this run').first().click()]) {
    await leave()
    await page.waitForURL(/leader_killed\/1\/report\.html/)
    await page.getByText('back to the sweep').click()
    await page.waitForURL(`${addressOf('swept/index')}#way0`)
  }
  // A sweep keeps no page of this run.
  await second.click()
  const chosen = page.locator('#way0 dd.chosen')
  assert.match(await chosen.innerText(), /leader_killed, seed 2: [^]* run .* --seed 2 /)
  assert.ok(await chosen.evaluate(row => row.getBoundingClientRect().top >= 0 && row.getBoundingClientRect().top < innerHeight))
  const alone = await visit(context, addressOf('swept/runs/leader_killed/1/report'))
  assert.ok(!await alone.locator('#sweep').isVisible())
}

async function main() {
  const { context, complaints, close } = await open(folder, 'light')
  try {
    await { lines, keys, mark, depths, outage, states, rate, sweep }[what](context)
  } finally {
    await close()
    assert.deepEqual(complaints, [])
  }
}

main().catch(error => {
  console.error(error)
  process.exit(1)
})
