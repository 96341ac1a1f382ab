// Reads the cycles on the page of a history of transactions: node cycle.js WHAT FILE FOLDER.
/* global Run, document, innerWidth */
const assert = require('node:assert/strict')
const path = require('node:path')
const { pathToFileURL } = require('node:url')
const { open, visit, settled, row } = require('./reader')

async function drawsTheFirstCycle(page) {
  assert.deepEqual(await page.locator('#cycle .name').allInnerTexts(), ['T1', 'T2'])
  assert.deepEqual(await page.locator('#cycle .label').allInnerTexts(), ['rw', 'rw'])
  assert.deepEqual(await page.locator('#cycle .arrow span').allInnerTexts(), [
    'T1 read key <b> as [], and so missed the 8 that T2 appended.',
    'T2 read key 2 as [], and so missed the 7 that T1 appended.',
  ])
  const edges = parts => parts.map(part => part.getBoundingClientRect()).flatMap(box => [box.top, box.bottom])
  const heights = await page.locator('#cycle li > *').evaluateAll(edges)
  assert.deepEqual(heights, heights.toSorted((one, other) => one - other), 'boxes and arrows alternate, and do not overlap')
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page is no wider than its window')
}

async function boxLeadsToItsTransaction(page) {
  await page.locator('#cycle .step').nth(1).click()
  await settled(page)
  assert.equal(await row(page), await page.evaluate(() => Run.operations[1].end))
}

async function drawsAFurtherCycle(page) {
  assert.deepEqual(await page.locator('#further .ring .name').allInnerTexts(), ['T5', 'T7'])
  assert.deepEqual(await page.locator('#further .ring .label').allInnerTexts(), ['realtime', 'rw'])
}

async function main([, file, folder]) {
  for (const [scheme, device] of [['light', {}], ['dark', { viewport: { width: 390, height: 800 } }]]) {
    const { context, complaints, close } = await open(folder, scheme, device)
    try {
      const page = await visit(context, pathToFileURL(file).href)
      await page.screenshot({ path: path.join(folder, `cycle-${scheme}.png`) })
      await drawsTheFirstCycle(page)
      await drawsAFurtherCycle(page)
      await boxLeadsToItsTransaction(page)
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
