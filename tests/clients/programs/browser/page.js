// Opens a page from disk in chromium without a window, and expects of it what a reader would: node page.js WHAT FILE FOLDER.
const assert = require('node:assert/strict')
const path = require('node:path')
const { pathToFileURL } = require('node:url')
const { open, visit, event, row, settled, press, colours, texts, resize } = require('./reader')

// The diagram opens on the story: the numbers of the list, from left to right, and few messages.
async function opensOnStory(page) {
  const numbers = await page.locator('#causes .number').allInnerTexts()
  assert.deepEqual(numbers, numbers.map((_, index) => String(index + 1)))
  for (const width of [800, 1400]) {
    await resize(page, width)
    const shown = (await texts(page)).sort((a, b) => a.left - b.left).map(({ text }) => text)
    assert.deepEqual(shown.filter(text => numbers.includes(text)), numbers, `at ${width} pixels`)
    assert.ok(shown.some(text => /^\d+\. VIOLATED/.test(text)) && shown.some(text => /^\d+\. starts again/.test(text)), shown.join('\n'))
    assert.deepEqual(shown.filter(text => /Fetch@|^disk /.test(text)), [])
  }
  const [list, diagram] = [await page.locator('#causes').boundingBox(), await page.locator('#lanes').boundingBox()]
  assert.ok(list.x + list.width <= diagram.x && diagram.y + diagram.height <= 1000, 'list and diagram are side by side in the window')

  // The arrow keys walk through the steps, and a click on a number selects its step.
  const rows = await page.evaluate(() => Run.finding.causes)
  await press(page, 'ArrowLeft')
  assert.equal(await row(page), rows.at(-2))
  const first = (await texts(page)).find(({ text }) => text === '1')
  await page.mouse.click(diagram.x + first.left, diagram.y + first.bottom - 3)
  await settled(page)
  assert.equal(await row(page), rows[0])
  assert.doesNotMatch(await page.locator('#links').innerText(), /caused by .* disk /)

  // One button shows all messages. Labels keep apart on every scale.
  const folded = await texts(page)
  const clients = page.locator('#labels div:visible', { hasText: /^c\d/ })
  assert.equal(await clients.count(), 0)
  await page.locator('#unfold').click()
  assert.ok((await texts(page)).length > folded.length && await clients.count() > 0)
  for (const key of 'T+++t++0') {
    await press(page, key)
    await texts(page)
  }
  await press(page, 's')
  assert.deepEqual(await texts(page), folded, 'the story is back')
}

async function walk(file, folder) {
  const url = pathToFileURL(file).href
  const { context, complaints, close } = await open(folder, 'light')
  const page = await visit(context, url)

  // Within ten seconds: what went wrong, the rule, what led there, how to see it again.
  assert.match(await page.locator('#badge').innerText(), /VIOLATED/)
  assert.match(await page.locator('h1').innerText(), /node \d leads epoch \d+ again, after a restart/)
  assert.match(await page.locator('#rule').innerText(), /leaders_are_elected.*A leader that restarts does not lead the same epoch again/)
  assert.equal(await page.locator('#command').evaluate(code => getComputedStyle(code).whiteSpace), 'pre-wrap')
  assert.match(await page.locator('#command').innerText(), / run \S+restarts_as_leader\.json --seed 1 --commit [0-9a-f]+\+? --scenario-hash 0x[0-9a-f]{16}$/)
  const steps = await page.locator('#causes .step').allInnerTexts()
  assert.match(steps.at(-1), /VIOLATED/)
  assert.ok(steps.some(step => /starts again/.test(step)), steps.join('\n'))
  assert.ok(await colours(page, 'lanes') > 10 && await colours(page, 'overview') > 5)
  await page.screenshot({ path: path.join(folder, 'light.png'), fullPage: true })

  await opensOnStory(page)

  // The picture of the logs follows the selected step.
  const records = async (/** @type {number} */ step) => {
    await page.locator('#causes .step').nth(step).click()
    await settled(page)
    return page.locator('#cells .record').count()
  }
  assert.ok(await records(0) < await records(-1))

  // A click on a step, on the canvas, on a line of the list selects that event.
  await page.locator('#causes .step', { hasText: 'starts again' }).last().click()
  await settled(page)
  assert.match(await event(page), /starts again/)
  const down = await page.evaluate(() => {
    // The number of a step would cover an event of its time.
    const row = Run.kind.findLastIndex((kind, row) => kind === Run.K.down && Story.steps.every(step => Run.at[step.row] !== Run.at[row]))
    View.all()
    View.show([row])
    Lanes.arrange()
    Lanes.canvas.scrollIntoView()
    const box = Lanes.canvas.getBoundingClientRect()
    return { row, x: box.x + Lanes.toX(View.x(row)), y: box.y + Lanes.of[Run.place[row]].middle }
  })
  await settled(page)
  await page.mouse.click(down.x, down.y)
  await settled(page)
  assert.match(await event(page), /down: /)
  await page.locator('#rows .row').nth(2).click()
  await settled(page)
  assert.equal(await row(page), Number(await page.locator('#rows .row').nth(2).getAttribute('data-row')))

  // Keys: the violation, the event before and after, cause and effect, faults, zoom, the whole run, by steps.
  await page.locator('#lanes').focus()
  await press(page, 'v')
  assert.match(await event(page), /VIOLATED leaders_are_elected/)
  const last = await row(page)
  await press(page, 'ArrowLeft')
  assert.equal(await row(page), last - 1)
  await press(page, 'ArrowRight')
  assert.equal(await row(page), last)
  await press(page, 'c')
  const cause = await row(page)
  assert.equal(cause, await page.evaluate(last => Run.cause[last], last))
  await press(page, 'e')
  assert.equal(await page.evaluate(() => Run.cause[View.row]), cause)
  await press(page, 'Home')
  assert.equal(await row(page), 0)
  await press(page, 'f')
  assert.match(await event(page), /fault \w+: |script: /)
  const span = () => page.evaluate(() => View.to - View.from)
  const before = await span()
  await press(page, '+')
  assert.ok(await span() < before)
  await press(page, '0')
  assert.ok(await span() > await page.evaluate(() => Run.end))
  await press(page, 't')
  assert.equal(await page.locator('#order').getAttribute('aria-pressed'), 'true')
  await press(page, '?')
  assert.ok(await page.locator('#keys').isVisible())
  await press(page, 'Escape')
  assert.ok(!await page.locator('#keys').isVisible())

  // The wheel zooms, a drag moves.
  const box = await page.locator('#lanes').boundingBox()
  await page.mouse.move(box.x + 500, box.y + 200)
  const wide = await span()
  await page.mouse.wheel(0, -400)
  await settled(page)
  assert.ok(await span() < wide)
  const from = await page.evaluate(() => View.from)
  await page.mouse.down()
  await page.mouse.move(box.x + 300, box.y + 200, { steps: 4 })
  await page.mouse.up()
  await settled(page)
  assert.ok(await page.evaluate(() => View.from) > from)

  // A search shows what it finds and nothing else; a filter hides a kind.
  await press(page, '/')
  await page.keyboard.type('n2 becomes')
  await page.waitForFunction(() => View.query === 'n2 becomes')
  await settled(page)
  const found = await page.locator('#rows .row').allInnerTexts()
  assert.ok(found.length > 0 && found.every(line => /n2/.test(line) && /becomes/.test(line)), found.join('\n'))
  assert.match(await page.locator('#matches').innerText(), /^\d+ found$/)
  await page.keyboard.press('Enter')
  await settled(page)
  assert.match(await event(page), /becomes/)
  await page.locator('#filter summary').click()
  await page.locator('#kinds input[data-group="disk"]').uncheck()
  await settled(page)
  assert.ok(await page.evaluate(() => Run.kind.every((kind, row) => kind !== Run.K.disk || !View.shown[row])))

  // The address carries all of that to another page.
  await page.waitForFunction(() => location.hash.includes('q=') && location.hash.includes('hide=disk'))
  await page.waitForTimeout(300)
  const state = page => page.evaluate(() => [View.row, Math.round(View.from), Math.round(View.to), View.by, View.isFolded, View.query, [...View.hidden]])
  const other = await visit(context, page.url())
  assert.deepEqual(await state(other), await state(page))
  assert.equal(await other.locator('#query').inputValue(), 'n2 becomes')
  assert.equal(await event(other), await event(page))
  const ground = await page.evaluate(() => getComputedStyle(document.body).backgroundColor)
  assert.deepEqual(complaints, [])
  await close()

  const dark = await open(folder, 'dark')
  const darkPage = await visit(dark.context, url)
  assert.notEqual(await darkPage.evaluate(() => getComputedStyle(document.body).backgroundColor), ground)
  assert.ok(await colours(darkPage, 'lanes') > 10)
  await darkPage.screenshot({ path: path.join(folder, 'dark.png'), fullPage: true })
  assert.deepEqual(dark.complaints, [])
  await dark.close()
}

// A name that is longer than most, and an operation whose words are longer than its bar.
const LONG_NAME = 'p10-of-another-host'
const LONG_WRITE = 'write 2, with words that need more room than its bar has'

async function conflict(file, folder) {
  const { context, complaints, close } = await open(folder, 'light')
  const page = await visit(context, pathToFileURL(file).href)
  assert.match(await page.locator('h1').innerText(), /p2 read 1/)
  const operations = await page.locator('#conflict .step').allInnerTexts()
  assert.equal(operations.length, 2)
  assert.match(operations[1], /p2\s+read ⇒ 1 — sees what was overwritten/)
  assert.equal(await page.locator('#figure rect').count(), 3)
  assert.equal(await page.locator('#figure .before').count(), 1)
  assert.match(await page.locator('#figure .caption').innerText(), /The pale operations are not in conflict/)
  assert.deepEqual(await page.locator('#labels div').allInnerTexts(), ['p2', LONG_NAME, 'p0'])
  for (const width of [800, 1400]) {
    await resize(page, width)
    const shown = (await texts(page)).map(({ text }) => text)
    assert.ok(shown.includes(LONG_WRITE), shown.join('\n'))
    const figure = await page.locator('#figure text').allTextContents()
    assert.deepEqual(figure.slice(0, 3), ['p0', 'p2', LONG_NAME])
    assert.deepEqual(figure.filter(text => text.includes('…')), [])
    assert.ok(await page.locator('#labels div').evaluateAll(names => names.every(name => name.scrollWidth <= name.clientWidth)))
  }
  assert.equal(await page.locator('#kinds input').count(), 0)
  assert.match(await page.locator('#notes').innerText(), /The first 2 of 4/)
  await page.locator('#conflict .step').first().click()
  await settled(page)
  assert.match(await event(page), /p10-of-another-host\s+write 2/)
  await page.locator('#lanes').focus()
  await press(page, 'v')
  assert.match(await event(page), /p2\s+read ⇒ 1/)
  assert.ok(await colours(page, 'lanes') > 5)
  await page.screenshot({ path: path.join(folder, 'conflict.png'), fullPage: true })
  assert.deepEqual(complaints, [])
  await close()
}

async function faults(file, folder) {
  // In a wider window, the font decides whether all bars fit, and so whether the page opens on a part of the history.
  const { context, complaints, close } = await open(folder, 'light', { viewport: { width: 1300, height: 1000 } })
  const page = await visit(context, pathToFileURL(file).href)
  const shows = async (lanes, labels) => {
    const shown = (await texts(page)).map(({ text }) => text)
    assert.deepEqual(labels.filter(label => !shown.includes(label)), [], shown.join('\n'))
    assert.deepEqual(await page.locator('#labels div:visible').allInnerTexts(), lanes)
  }
  await shows(['faults', 'c1', 'c3'], ['◂ line 3: start majority', 'stop', 'write 2', 'cas 2→4 failed'])
  await press(page, '0')
  await shows(['faults', 'c1', 'c3', 'c7'], ['start majority', 'stop'])
  await press(page, 'F')
  assert.match(await event(page), /line 24\s+world\s+stop/)
  assert.deepEqual(complaints, [])
  await close()
}

async function numbers(file, folder) {
  const { context, complaints, close } = await open(folder, 'light')
  const page = await visit(context, pathToFileURL(file).href)
  const times = page.locator('#rows .row span:nth-child(2)')
  assert.deepEqual(await times.allInnerTexts(), ['1800000000.000000101s', '1800000000.002000305s', '1800000000.002000303s',
    '1800000000.003000407s', '1800000000.003000409s', '1900000000.005000611s'])
  assert.ok(await times.evaluateAll(cells => cells.every(cell => cell.scrollWidth <= cell.clientWidth)))
  assert.match(await page.locator('#conflict').innerText(), /1800000000\.003000409s to 1900000000\.005000611s\s+c4294967295\s+read.* 9007199254740993/)
  assert.ok((await page.locator('#figure text').allTextContents()).some(text => text.startsWith('1800000000.002000303s')))
  assert.ok((await texts(page)).some(({ text }) => /^18\d0000000s$/.test(text)), 'the axis has the times of the file')
  await page.locator('#query').fill('1800000000.003000409s')
  await page.waitForFunction(() => View.query !== '')
  assert.equal(await row(page), 4)
  assert.deepEqual(complaints, [])
  await close()
}

async function hostile(file, folder) {
  const { context, complaints, close } = await open(folder, 'dark')
  const page = await visit(context, pathToFileURL(file).href)
  const text = await page.locator('h1').innerText()
  assert.match(text, /^<\/script><script>window\.hurt = 1/)
  for (const id of ['rule', 'command', 'conflict', 'notes', 'facts', 'event', 'labels']) {
    assert.ok((await page.locator(`#${id}`).innerText()).includes(text.slice(0, 20)), id)
  }
  assert.equal(await page.evaluate(() => window.hurt), undefined)
  assert.equal(await page.locator('img').count(), 0)
  // The policy holds even for what gets into the page by another way.
  const blocked = await page.evaluate(async () => {
    const script = document.createElement('script')
    script.textContent = 'window.hurt = 3'
    document.body.append(script)
    return fetch('https://example.com/').then(() => 'reached', () => 'blocked')
  })
  assert.equal(blocked, 'blocked')
  assert.equal(await page.evaluate(() => window.hurt), undefined)
  await settled(page)
  const expected = complaint => /^policy: |^console: .*[Cc]ontent.[Ss]ecurity.[Pp]olicy|^console: .*example\.com/.test(complaint)
  assert.deepEqual(complaints.filter(complaint => !expected(complaint)), [])
  assert.ok(complaints.some(complaint => /^policy: script-src/.test(complaint)), complaints.join('\n'))
  assert.ok(complaints.some(complaint => /^policy: (connect|default)-src/.test(complaint)), complaints.join('\n'))
  await close()
}

async function partition(file, folder) {
  const { context, complaints, close } = await open(folder, 'light')
  const page = await visit(context, pathToFileURL(file).href)
  assert.match(await page.textContent('#partitionstate'), /leader n1 in epoch 1, in-sync replicas n1/)
  assert.deepEqual(await page.locator('#replicas .record').allTextContents(), ['ABORT7', 'ABORT7', 'ABORT7'])
  assert.deepEqual(await page.locator('#nodes th').allTextContents(), ['node', 'runs as', 'role', ''])
  assert.ok((await page.locator('#facts details:not([open]) summary').allTextContents()).includes('cannot apply'))
  // The first step is the creation of the partition, which comes before any append.
  await page.locator('#causes .step').first().click()
  await settled(page)
  assert.match(await page.textContent('#partitionstate'), /leader n0 in epoch 0/)
  assert.equal(await page.locator('#replicas .record').count(), 0)
  assert.match(await page.textContent('#saidlines'), /flushed t-0 up to 0 \(×40\).*dropped <b>t-0<\/b>/)
  await page.getByRole('button', { name: 'partition: t-0' }).click()
  await settled(page)
  assert.match(await page.textContent('#count'), /, and 41 of 43 log lines/)
  assert.deepEqual(complaints, [])
  await close()
}

async function keys(file, folder) {
  const { context, complaints, close } = await open(folder, 'light')
  const page = await visit(context, pathToFileURL(file).href)
  assert.match(await page.locator('header').innerText(), /key apple[^]*2 of 3 keys are violated: apple, pear/)
  assert.match(await page.locator('#further').innerText(), /Stale read on key pear[^]*pear: put 1[^]*pear: get nil/)
  await press(page, 'v')
  assert.match(await event(page), /pear: get nil/)
  assert.match(await page.locator('#ordered').innerText(), /\(pear\)$/)
  await press(page, 'k')
  await press(page, '0')
  // The colour at the upper edge of each bar.
  const edges = await page.evaluate(() => {
    const { width, height } = Lanes.canvas
    const { data } = Lanes.canvas.getContext('2d').getImageData(0, 0, width, height)
    return Run.operations.map(operation => {
      const x = Math.round(Lanes.toX((View.x(operation.invoke) + View.x(operation.end)) / 2))
      const [red, , blue] = data.subarray(4 * ((Lanes.barTop(operation) - 1) * width + x))
      return red > blue + 50 ? 'red' : 'plain'
    })
  })
  assert.deepEqual(edges, ['red', 'red', 'plain', 'red', 'red'])
  await wrapsEvents(page)
  assert.deepEqual(complaints, [])
  await close()
}

// In a narrow window, no event is cut, the selected one is in sight, and the list scrolls to its end.
async function wrapsEvents(page) {
  await resize(page, 390)
  const isInSight = line => line.getBoundingClientRect().bottom <= document.getElementById('list').getBoundingClientRect().bottom
  await page.locator('#lanes').focus()
  for (const key of ['Home', 'ArrowRight', 'End']) {
    await press(page, key)
    assert.ok(await page.locator('#rows .row.on').evaluate(isInSight), key)
    const isWhole = cell => cell.scrollWidth <= cell.clientWidth && cell.scrollHeight <= cell.clientHeight
    assert.ok(await page.locator('#rows .row.on span:last-child').evaluate(isWhole), key)
  }
  await press(page, 'Home')
  await page.locator('#list').evaluate(list => { list.scrollTop = list.scrollHeight })
  await settled(page)
  assert.ok(await page.locator(`#rows .row[data-row="${await page.evaluate(() => Run.n - 1)}"]`).evaluate(isInSight))
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390)
}

async function order(file, folder) {
  const { context, complaints, close } = await open(folder, 'light')
  const page = await visit(context, pathToFileURL(file).href)
  const listed = async () => (await page.locator('#turns li').allInnerTexts()).map(text => text.replace(/\s+/g, ' '))
  assert.deepEqual((await listed()).slice(0, 4), ['1 c1 write 1 value = 1', '2 c3 read 1 value = 1', '3 c2 write 2 value = 2', '4 c3 read 2 value = 2'])
  const states = (await texts(page)).filter(({ text }) => /^\d+\. /.test(text)).sort((a, b) => a.left - b.left)
  assert.deepEqual(states.slice(0, 4).map(({ text }) => text), ['1. value = 1', '2. value = 1', '3. value = 2', '4. value = 2'])
  await press(page, 'o')
  await press(page, 'o')
  assert.match(await event(page), /write 2[^]*step 3 of the order; after it: value = 2/)
  await page.screenshot({ path: path.join(folder, 'order.png'), fullPage: true })
  // A window that is narrower than the names of the lanes leaves no room for an axis.
  for (const width of [1, 1400]) {
    await page.setViewportSize({ width, height: 1000 })
    await settled(page)
  }
  await page.locator('#turns .jump', { hasText: '54 later steps' }).click()
  await settled(page)
  assert.deepEqual((await listed()).slice(0, 2), ['100 earlier steps', '101 c1 write 3 value = 3'])
  assert.ok((await texts(page)).some(({ text }) => text === '101. value = 3'))
  assert.deepEqual(complaints, [])
  await close()
}

async function cause(file, folder) {
  const { context, complaints, close } = await open(folder, 'light')
  const page = await visit(context, pathToFileURL(file).href)
  assert.match(await page.locator('h1 ~ #leads').innerText(), /^A likely cause is the known defect retry_after_restart_is_duplicated: A restarted broker/)
  assert.match(await page.locator('#names').innerText(), /^c0 is a machine.*"producer id"/)
  // Each step in the window has its caption, and no caption is cut.
  for (const [width, least] of [[1400, 22], [1200, 22], [800, 22], [390, 8]]) {
    await resize(page, width)
    await press(page, 's')
    const shown = (await texts(page)).map(({ text }) => text)
    const numbers = await page.evaluate(() => Steps.inView().map(step => step.number))
    assert.ok(numbers.length >= least, `${numbers} at ${width} pixels`)
    assert.deepEqual(numbers.filter(number => !shown.includes(`${number}`) || !shown.some(text => text.startsWith(`${number}.`))), [], `at ${width} pixels`)
    assert.deepEqual(shown.filter(text => text.endsWith('…')), [])
  }
  await wrapsEvents(page)
  assert.deepEqual(complaints, [])
  await close()
}

const [what, file, folder] = process.argv.slice(2)
const run = { walk, conflict, faults, numbers, hostile, partition, keys, order, cause }[what]
run(file, folder).then(() => process.exit(0), error => {
  console.error(error)
  process.exit(1)
})
