// A reader's browser, and what a reader does on any page.
/* global View, Lanes, document, window, CanvasRenderingContext2D, requestAnimationFrame */
const assert = require('node:assert/strict')
const fs = require('node:fs')
const path = require('node:path')
const { chromium } = require('playwright-core')

const FLAGS = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
  '--disable-component-update', '--disable-sync']

// A browser that has never seen anything, and what it complained about.
async function open(folder, colorScheme, device = {}) {
  const profile = fs.mkdtempSync(path.join(folder, 'profile-'))
  const options = { executablePath: process.env.KRAFTBED_CHROMIUM, headless: true, args: FLAGS, colorScheme, viewport: { width: 1400, height: 1000 }, ...device }
  const context = await chromium.launchPersistentContext(profile, options)
  const complaints = []
  await context.exposeBinding('complain', (_, what) => complaints.push(what))
  await context.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', event => window.complain(`policy: ${event.violatedDirective} ${event.blockedURI}`))
  })
  await context.addInitScript(recordTexts)
  context.on('page', page => listen(page, complaints))
  context.pages().forEach(page => listen(page, complaints))
  return { context, complaints, close: async () => { await context.close(); fs.rmSync(profile, { recursive: true, force: true }) } }
}

// Runs in the page: `window.texts` has the box of each text in the last frame of the diagram.
function recordTexts() {
  const { fillText, setTransform } = CanvasRenderingContext2D.prototype
  CanvasRenderingContext2D.prototype.setTransform = function (...values) {
    if (this.canvas.id === 'lanes') window.texts = []
    setTransform.apply(this, values)
  }
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
    const { width, actualBoundingBoxAscent: above, actualBoundingBoxDescent: below } = this.measureText(text)
    if (this.canvas.id === 'lanes') window.texts.push({ text, left: x, right: x + width, top: y - above, bottom: y + below })
    fillText.call(this, text, x, y)
  }
}

function listen(page, complaints) {
  page.on('console', message => { if (['error', 'warning'].includes(message.type())) complaints.push(`console: ${message.text()}`) })
  page.on('pageerror', error => complaints.push(`error: ${error.stack}`))
  page.on('dialog', dialog => { complaints.push(`dialog: ${dialog.message()}`); dialog.dismiss() })
  page.on('request', request => {
    const isOwn = request.url().startsWith('file:') && request.url().split(/[?#]/)[0].endsWith('.html')
    if (!isOwn && request.url() !== 'about:blank') complaints.push(`request: ${request.url()}`)
  })
}

async function visit(context, url) {
  const page = await context.newPage()
  await page.goto(url)
  await page.waitForFunction(() => document.querySelectorAll('#rows .row').length > 0)
  return page
}

const event = page => page.locator('#event').innerText()
const row = page => page.evaluate(() => View.row)
// Two frames: one that draws, and one after it.
const settled = page => page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))

async function press(page, key) {
  await page.keyboard.press(key)
  await settled(page)
}

// How many different colours a canvas shows: of a blank one, one.
const colours = (page, id) => page.evaluate(id => {
  const canvas = document.getElementById(id)
  const pixels = new Uint32Array(canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.buffer)
  return new Set(pixels).size
}, id)

// The texts of the diagram, after the check that all of them are within it and that none covers another.
async function texts(page) {
  await settled(page)
  const [all, width] = await page.evaluate(() => [window.texts, Lanes.canvas.clientWidth])
  all.forEach((one, index) => {
    assert.ok(one.left >= 0 && one.right <= width, `${one.text} leaves the diagram`)
    const covers = other => one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom
    assert.deepEqual(all.slice(0, index).filter(covers), [], `${one.text} covers another text`)
  })
  return all
}

async function resize(page, width) {
  await page.setViewportSize({ width, height: 1000 })
  await page.waitForFunction(() => Lanes.canvas.width === Lanes.canvas.clientWidth)
}

module.exports = { open, visit, event, row, settled, press, colours, texts, resize }
