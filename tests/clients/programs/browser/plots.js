// Reads the plots of a run or a history with one outage, with the mouse, the keys and a finger: node plots.js WHAT FILE FOLDER.
/* global View, Run, Plots, Lanes, document, innerWidth, innerHeight */
const assert = require('node:assert/strict')
const path = require('node:path')
const { pathToFileURL } = require('node:url')
const { open, visit, settled, press, colours } = require('./reader')

// The words of the fault in whose span the outage begins, the seconds between which it begins, and the number of leaders.
const EXPECTED = {
  run: { fault: /fault: n\d is down/, begins: [5, 7], leaders: 2, isFirst: true },
  'history-with-outage': { fault: /fault: start :?majority/, begins: [4, 4.2], leaders: 0, isFirst: false },
}

// The middle of the outage's bar in the window.
async function outageOf(page) {
  await page.locator('#plot').evaluate(canvas => canvas.scrollIntoView({ block: 'center' }))
  const box = await page.locator('#plot').boundingBox()
  const x = await page.evaluate(() => Plots.toX((Plots.outages[0].from + Plots.outages[0].to) / 2))
  return [box.x + x, box.y + 21]
}

async function showsTheOutage(page, { begins: [earliest, latest] }) {
  await settled(page)
  const shown = await page.evaluate(() => {
    const [{ from, to }] = Run.availability.outages
    const { top } = Lanes.canvas.getBoundingClientRect()
    const isWhole = View.by === 'time' && View.from < from && View.to > to && View.to - View.from < 2 * (to - from)
    return { at: Run.at[View.row] / 1e9, row: View.row, isWhole, isInSight: top >= 0 && top < innerHeight / 2 }
  })
  assert.ok(shown.at >= earliest && shown.at <= latest, `the selected event is at ${shown.at} s`)
  assert.ok(shown.isWhole, 'the window of the diagram is the outage')
  assert.ok(shown.isInSight, 'the page has scrolled to the diagram')
  assert.equal(await page.locator('#rows .row.on').getAttribute('data-row'), String(shown.row))
}

async function leave(page) {
  await press(page, 'End')
  await press(page, '0')
}

async function atDesk(page, expected) {
  const [plots, diagram] = [await page.locator('#plots').boundingBox(), await page.locator('#lanes').boundingBox()]
  assert.equal(plots.y < diagram.y, expected.isFirst, 'only a page without a violation has its plots first')
  assert.ok(await colours(page, 'plot') > 10)
  assert.match(await page.locator('#measured').innerText(), /outage/)
  assert.ok(await page.evaluate(() => Plots.leaders.length) >= expected.leaders)
  const place = await outageOf(page)
  await page.mouse.move(...place)
  const tip = await page.locator('#tip').innerText()
  assert.match(tip, /outage of [\d.]+ s from /)
  assert.match(tip, expected.fault)
  await page.mouse.click(...place)
  await showsTheOutage(page, expected)
  await leave(page)
  await page.locator('#outages button').first().focus()
  await press(page, 'Enter')
  await showsTheOutage(page, expected)
}

async function onPhone(page, expected) {
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page is no wider than the phone')
  await page.touchscreen.tap(...await outageOf(page))
  await showsTheOutage(page, expected)
}

async function main([what, file, folder]) {
  const phone = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true }
  for (const [scheme, device, read] of [['light', {}, atDesk], ['dark', phone, onPhone]]) {
    const { context, complaints, close } = await open(folder, scheme, device)
    try {
      const page = await visit(context, pathToFileURL(file).href)
      await page.locator('#plots').screenshot({ path: path.join(folder, `plots-${scheme}.png`) })
      await read(page, EXPECTED[what])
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
