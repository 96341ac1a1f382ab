// Reads the result of `why` on the page of a failure: node chances.js WHAT FILE FOLDER.
/* global Run, Story, Chances, Steps, document, innerWidth */
const assert = require('node:assert/strict')
const path = require('node:path')
const { pathToFileURL } = require('node:url')
const { open, visit, settled, press, colours, row } = require('./reader')

// The row of the decisive event in the test's why.json.
const DECISIVE = 40

async function showsTheJump(page) {
  assert.equal(await page.locator('#conclusion').innerText(), 'One <b>event</b> decides.')
  assert.match(await page.locator('#branches').innerText(), /^from 96 branches; its time limit ended the search early$/)
  assert.deepEqual(await page.locator('#jumps code').allInnerTexts(), ['kraftbed run the branch', 'kraftbed diff failed passed'])
  assert.ok(await colours(page, 'chance') > 10)
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page is no wider than its window')
  const step = page.locator('#causes .decisive')
  assert.match(await step.innerText(), /Decisive: the delay of a message; a timeout\. 2 of 16 branches fail before it, and 16 of 16 after it\./)
  assert.ok(await page.evaluate(() => Story.steps.every((step, index) => index === 0 || step.row > Story.steps[index - 1].row)))
  await step.click()
  await settled(page)
  assert.equal(await row(page), DECISIVE)
  assert.ok(await page.evaluate(row => Steps.inView().some(step => step.row === row), DECISIVE), 'the diagram has the step')
}

async function plotLeadsToTheJump(page) {
  await press(page, 'v')
  await page.locator('#chance').scrollIntoViewIfNeeded()
  const box = await page.locator('#chance').boundingBox()
  const [from, to] = await page.evaluate(() => Chances.edges(Story.decisive[0]))
  assert.ok(await page.evaluate(row => Run.at[row] < Run.at[Run.n - 1] / 20, DECISIVE), 'the event is early in the run')
  assert.ok(to - from > 20, `the two sides of the jump are ${to - from} pixels apart`)
  await page.mouse.move(box.x + from + 1, box.y + 80)
  assert.match(await page.locator('#tip').innerText(), /2 of 16 branches fail; the chance is 3% to 36%\nstep \d+: Decisive/)
  await page.mouse.click(box.x + from + 1, box.y + 80)
  assert.equal(await row(page), DECISIVE)
}

async function main([, file, folder]) {
  for (const [scheme, device] of [['light', {}], ['dark', { viewport: { width: 390, height: 800 } }]]) {
    const { context, complaints, close } = await open(folder, scheme, device)
    try {
      const page = await visit(context, pathToFileURL(file).href)
      await page.screenshot({ path: path.join(folder, `chances-${scheme}.png`) })
      await showsTheJump(page)
      await plotLeadsToTheJump(page)
      assert.deepEqual(complaints, [])
    } finally {
      await close()
    }
  }
}

main(process.argv.slice(2)).catch(error => {
  console.error(error)
  process.exit(1)
})
