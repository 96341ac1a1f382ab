'use strict'
// The result of `why`: a plot of the chance of the failure along the run, and the events at which that chance jumps.
// The search measures most points within milliseconds of a jump. So each point has equal room, and a line joins it to an axis of time.

const Chances = (() => {
  /** @typedef {{ at_nanoseconds: number, event: number, failed: number, runs: number }} Chance */
  /** @typedef {{ before: Chance, after: Chance, drawn: string[], passing: Record<string, string> | null, row: number }} Decisive */
  /** @typedef {CanvasRenderingContext2D} Pen */
  const { element } = Finding
  const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id))
  const canvas = /** @type {HTMLCanvasElement} */ (byId('chance'))
  const why = Run.chances?.why
  const [LEFT, RIGHT, HEIGHT] = [44, 12, 214]
  // The heights of the steps' numbers, of 100% and 0%, of the counts, of their times, and of the axis of time.
  const [MARKS, TOP, BOTTOM, COUNTS, TIMES, AXIS] = [10, 26, 126, 139, 153, 192]
  const Z = 1.96 // the quantile of a 95% interval
  if (why === undefined) return { build() {}, draw() {}, draws }

  /** @type {Decisive[]} */
  const decisive = Story.decisive
  // The two sides of a jump have the counts that the story quotes.
  const measured = new Map([...why.chances, ...decisive.flatMap(({ before, after }) => [before, after])].map(point => [point.event, point]))
  /** @type {Chance[]} */
  const points = [...measured.values()].filter(({ runs }) => runs > 0).sort((one, other) => one.event - other.event)
  const violation = Run.violationRows.at(-1) ?? Run.n - 1
  const end = Math.max(Run.at[violation], ...points.map(point => point.at_nanoseconds), 1)

  let width = 0
  // The violation has the room after the last point.
  const room = () => (width - LEFT - RIGHT) / (points.length + 0.5)
  const toX = (/** @type {number} */ index) => LEFT + (index + 0.5) * room()
  const timeToX = (/** @type {number} */ at) => LEFT + (at / end) * (width - LEFT - RIGHT)
  const toY = (/** @type {number} */ share) => BOTTOM - share * (BOTTOM - TOP)
  const seconds = (/** @type {number} */ at) => `${(at / 1e9).toFixed(3)} s`
  const stepOf = (/** @type {Decisive} */ { row }) => Story.stepAt.get(row).number
  const edges = (/** @type {Decisive} */ { before, after }) => [before, after].map(side => toX(points.filter(({ event }) => event < side.event).length))

  /** @param {Chance} chance */
  function counted({ failed, runs }) {
    return `${failed} of ${runs}`
  }

  /** Wilson's interval, which also holds if no branch or every branch fails. @param {Chance} chance */
  function interval({ failed, runs }) {
    const spread = Z * Math.sqrt((failed * (runs - failed)) / runs + (Z * Z) / 4)
    return [-spread, spread].map(offset => Math.min(Math.max((failed + (Z * Z) / 2 + offset) / (runs + Z * Z), 0), 1))
  }

  /** The words of a decisive event, for its step in the story. @param {Decisive} event */
  function draws({ drawn, before, after }) {
    const words = element('span', 'draws', '')
    const chances = `${counted(before)} branches fail before it, and ${counted(after)} after it.`
    words.append(element('b', '', 'Decisive: '), drawn.length > 0 ? `${drawn.join('; ')}. ${chances}` : chances)
    return words
  }

  /** Writes texts in one line. A text is left out if it would cover an earlier one. @param {Pen} pen @param {[string, number][]} texts @param {number} y */
  function write(pen, texts, y) {
    const taken = []
    pen.textAlign = 'left'
    for (const [text, middle] of texts) {
      const breadth = pen.measureText(text).width
      const left = Math.max(Math.min(middle - breadth / 2, width - breadth), 0)
      if (taken.some(([from, to]) => left < to + 5 && from < left + breadth + 5)) continue
      taken.push([left, left + breadth])
      pen.fillText(text, left, y)
    }
  }

  /** @param {Pen} pen */
  function drawAxes(pen) {
    pen.textAlign = 'right'
    for (const share of [0, 0.5, 1]) {
      pen.fillStyle = Lanes.colours.line
      pen.fillRect(LEFT, toY(share), width - LEFT - RIGHT, 1)
      pen.fillStyle = Lanes.colours.dim
      pen.fillText(`${share * 100}%`, LEFT - 5, toY(share))
    }
    pen.fillText('failed', LEFT - 5, COUNTS)
    pen.fillText('from', LEFT - 5, TIMES)
    pen.fillRect(LEFT, AXIS, width - LEFT - RIGHT, 1)
    const step = Plots.roundedUp(end / Math.max((width - LEFT) / 80, 1))
    const ticks = Array.from({ length: Math.floor(end / step) + 1 }, (_, index) => index * step)
    for (const tick of ticks) pen.fillRect(timeToX(tick), AXIS, 1, 4)
    write(pen, ticks.map(tick => [`${tick / 1e9}s`, timeToX(tick)]), AXIS + 13)
    pen.beginPath()
    points.forEach((point, index) => {
      pen.moveTo(toX(index), TIMES + 8)
      pen.lineTo(timeToX(point.at_nanoseconds), AXIS)
    })
    Plots.stroke(pen, 'line', [])
  }

  /** The decisive events and the violation. @param {Pen} pen */
  function drawEvents(pen) {
    pen.fillStyle = Lanes.colours.accent
    pen.globalAlpha = 0.2
    for (const event of decisive) {
      const [from, to] = edges(event)
      pen.beginPath()
      for (const [x, y] of [[from, TOP - 6], [to, TOP - 6], [to, TIMES + 8], [timeToX(Run.at[event.row]), AXIS], [from, TIMES + 8]]) pen.lineTo(x, y)
      pen.fill()
    }
    pen.globalAlpha = 1
    const middle = (/** @type {Decisive} */ event) => (edges(event)[0] + edges(event)[1]) / 2
    write(pen, decisive.map(event => [`step ${stepOf(event)} at ${seconds(Run.at[event.row])}`, middle(event)]), MARKS)
    pen.beginPath()
    for (const [x, y] of [[toX(points.length), TOP - 6], [toX(points.length), TIMES + 8], [timeToX(Run.at[violation]), AXIS]]) pen.lineTo(x, y)
    Plots.stroke(pen, 'bad', [4, 3])
    pen.fillStyle = Lanes.colours.bad
    pen.textAlign = 'right'
    pen.fillText(`violated at ${seconds(Run.at[violation])}`, toX(points.length) - 4, AXIS - 8)
  }

  /** @param {Pen} pen */
  function drawPoints(pen) {
    pen.beginPath()
    points.forEach(({ failed, runs }, index) => pen.lineTo(toX(index), toY(failed / runs)))
    Plots.stroke(pen, 'fetch', [2, 2])
    pen.fillStyle = Lanes.colours.fetch
    points.forEach((point, index) => {
      const [x, [low, high]] = [toX(index), interval(point).map(toY)]
      pen.fillRect(x - 0.5, high, 1, low - high)
      for (const y of [low, high]) pen.fillRect(x - 3, y, 6, 1)
      pen.beginPath()
      pen.arc(x, toY(point.failed / point.runs), 3.5, 0, 2 * Math.PI)
      pen.fill()
    })
    pen.fillStyle = Lanes.colours.text
    const sides = decisive.flatMap(({ before, after }) => [before, after]).filter(side => points.includes(side))
    /** @param {(point: Chance) => string} words @returns {[string, number][]} */
    const row = words => [...sides, ...points].map(point => [words(point), toX(points.indexOf(point))])
    write(pen, row(({ failed, runs }) => `${failed}/${runs}`), COUNTS)
    pen.fillStyle = Lanes.colours.dim
    write(pen, row(point => seconds(point.at_nanoseconds)), TIMES)
  }

  function draw() {
    if (points.length === 0) return
    const fitted = Lanes.fit(canvas, HEIGHT)
    const pen = fitted.context
    width = fitted.width
    pen.clearRect(0, 0, width, HEIGHT)
    pen.font = Labels.font(11)
    pen.textBaseline = 'middle'
    drawAxes(pen)
    drawEvents(pen)
    drawPoints(pen)
  }

  const pointAt = (/** @type {number} */ x) => points[Math.max(Math.floor((x - LEFT) / room()), 0)]
  const decisiveAt = (/** @type {number} */ x) => decisive.find(event => x >= edges(event)[0] - 3 && x <= edges(event)[1] + 3)

  /** @param {number} x */
  function wordsAt(x) {
    const [point, event] = [pointAt(x), decisiveAt(x)]
    if (point === undefined) return `${why.property} is violated at ${seconds(Run.at[violation])}`
    const [low, high] = interval(point).map(share => Math.round(share * 100))
    const chance = `from ${seconds(point.at_nanoseconds)} on (event ${point.event}): ${counted(point)} branches fail; the chance is ${low}% to ${high}%`
    return event === undefined ? chance : `${chance}\nstep ${stepOf(event)}: ${draws(event).textContent}`
  }

  /** @param {number} x */
  function rowAt(x) {
    const at = pointAt(x)?.at_nanoseconds
    return decisiveAt(x)?.row ?? (at === undefined ? violation : Math.min(Run.lowerBound(Run.at, at), Run.n - 1))
  }

  /** A decisive event, with the commands of its passing branch. @param {Decisive} event */
  function listed(event) {
    const item = element('li', '', '')
    const words = draws(event)
    words.prepend(Finding.jump(event.row, `step ${stepOf(event)} at ${Story.time(event.row)}`), ' ')
    item.append(words)
    const { passing } = event
    if (passing === null) item.append(element('p', '', 'No branch from there was found that passes.'))
    const commands = passing === null ? [] : [['run a branch that passes', passing.replay], ['compare the two runs', passing.diff]]
    for (const [name, command] of commands) {
      const line = element('p', '', '')
      line.append(element('span', '', name), element('code', '', command))
      item.append(line)
    }
    return item
  }

  function build() {
    const ended = { time: 'its time limit', events: 'its limit of events', signal: 'a signal' }[why.limit]
    byId('chances').hidden = false
    byId('branches').textContent = `from ${why.runs} branches${ended === undefined ? '' : `; ${ended} ended the search early`}`
    byId('conclusion').textContent = why.conclusion.charAt(0).toUpperCase() + why.conclusion.slice(1)
    canvas.hidden = byId('chancelegend').hidden = points.length === 0
    byId('jumpkey').hidden = decisive.length === 0
    byId('jumps').append(...decisive.map(listed))
    canvas.addEventListener('click', event => View.select(rowAt(event.offsetX)))
    canvas.addEventListener('pointermove', event => Main.showTip(wordsAt(event.offsetX), event))
    canvas.addEventListener('pointerleave', () => { byId('tip').hidden = true })
  }

  return { build, draw, draws, edges }
})()
