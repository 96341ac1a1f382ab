'use strict'
// Two plots over the whole run, as Jepsen draws them: the latency of each operation, and the rate of operations. Faults are shaded,
// a dashed line is a new leader, and a bar above the plots is an outage, in the colours of its parts. Below it are the nodes that catch up.
// `plots.rs` prepares the numbers. Times count from `data.from`.

const Plots = (() => {
  /** @typedef {{ from: number, to: number }} Span */
  /** @typedef {Span & { words: string }} Named */
  /** @typedef {Named & { phase: number, name: string }} Part */
  /** @typedef {Span & { line: string, parts: Part[] }} Outage */
  /** @typedef {CanvasRenderingContext2D} Pen */
  const { element } = Finding
  const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id))
  const canvas = /** @type {HTMLCanvasElement} */ (byId('plot'))
  const data = Run.plots
  const [LEFT, RIGHT, HEIGHT] = [58, 8, 300]
  const named = (/** @type {[number, number, string][]} */ spans) => spans.map(([from, to, words]) => ({ from, to, words }))
  const [catchUps, downloads] = [named(data?.catchUps ?? []), named(data?.downloads ?? [])]
  const recoveries = [...catchUps, ...downloads]
  const SHIFT = recoveries.length > 0 ? 14 : 0
  // The upper and lower edge of each part. `open` has the operations that never ended.
  const PARTS = { leaders: [0, 14], outages: [16, 26], catchUps: [30, 40], open: [30 + SHIFT, 42 + SHIFT], latency: [46 + SHIFT, 180], rate: [204, 280] }
  const [TOP, BOTTOM] = [PARTS.open[0], PARTS.rate[1]]
  // By the number of an operation's ending.
  const OUTCOMES = [{ name: 'ok', colour: 'fetch', dash: [] }, { name: 'failed', colour: 'bad', dash: [5, 2] }, { name: 'unknown', colour: 'unsure', dash: [2, 2] }]
  // By the number of a part's phase.
  const PHASES = ['down', 'bad', 'candidate', 'leader', 'hw', 'fetch', 'resigned']
  const [BUTTONS_MAX, ROWS_MAX] = [12, 4] // more rows would push the diagram out of sight
  const REACH = 5 // so many pixels beside a mark still count as the mark
  const ROUNDING = 256 // the nanoseconds that a number loses of a wall clock's time
  const FONT = Labels.font(11)
  if (data === undefined) return { build() {}, draw() {}, roundedUp, stroke }

  const start = Number(BigInt(data.from) - Run.origin)
  /** @type {[number, number, number][]} The time of the call, the latency or -1, and the ending. */
  const points = data.points
  const faults = named(data.faults)
  /** @type {Outage[]} */
  const outages = (Run.availability?.outages ?? []).map(({ from, to }, index) =>
    ({ from: from - Number(data.from), to: to - Number(data.from), line: '', parts: [], ...data.explanations[index] }))
  const parts = outages.flatMap(outage => outage.parts)
  const leaders = [...Nodes.of].flatMap(([place, { role }]) => [...role.at]
    .filter((_, index) => Run.roles[role.value[index]] === 'leader')
    .map(row => ({ at: Run.at[row] - start, name: Run.places[place], role: Run.roleName(Run.roles.indexOf('leader')) })))
    .sort((one, other) => one.at - other.at)

  // The axis of latencies goes from one power of ten to another.
  const powers = points.filter(([, latency]) => latency > 0).map(([, latency]) => Math.log10(latency))
  const lowest = powers.length === 0 ? 6 : Math.floor(powers.reduce((one, other) => Math.min(one, other)))
  const highest = Math.ceil(powers.reduce((one, other) => Math.max(one, other), lowest + 1))
  // The time at which a step begins. The last step ends with the plot, so it may be shorter or longer than the others.
  const edge = (/** @type {number} */ index) => (index < data.counts[0].length ? index * data.step : data.duration)
  /** @type {number[][]} Operations in a second, by ending and step. */
  const rates = data.counts.map(counts => counts.map((count, index) => (count * 1e9) / (edge(index + 1) - edge(index))))
  const rateMax = roundedUp(Math.max(...rates.flat()) || 1)

  let width = 0
  const toX = (/** @type {number} */ at) => LEFT + (Math.min(Math.max(at, 0), data.duration) / data.duration) * (width - LEFT - RIGHT)
  const fromX = (/** @type {number} */ x) => ((x - LEFT) / (width - LEFT - RIGHT)) * data.duration
  const within = (/** @type {number[]} */ [top, bottom], /** @type {number} */ share) => bottom - Math.max(share, 0) * (bottom - top)
  const toY = (/** @type {number} */ latency) => (latency < 0 ? within(PARTS.open, 0.5) : within(PARTS.latency, (Math.log10(latency) - lowest) / (highest - lowest)))
  const moment = (/** @type {number} */ at) => Run.time(BigInt(data.from) + BigInt(Math.round(at)), 3)
  const short = (/** @type {number} */ number) => String(Number(number.toPrecision(3)))

  /** The next of 1, 2, 5, 10, 20, … @param {number} value */
  function roundedUp(value) {
    const power = 10 ** Math.floor(Math.log10(value))
    return power * ([1, 2, 5].find(factor => factor * power >= value) ?? 10)
  }

  /** @param {number} nanoseconds */
  function lasting(nanoseconds) {
    const unit = Math.min(Math.max(Math.floor(Math.log10(nanoseconds) / 3), 0), 3)
    return `${short(nanoseconds / 1000 ** unit)} ${['ns', 'µs', 'ms', 's'][unit]}`
  }

  /** @param {Pen} pen @param {string} text @param {number} y */
  function gridLine(pen, text, y) {
    pen.fillStyle = Lanes.colours.line
    pen.fillRect(LEFT, Math.round(y), width - LEFT - RIGHT, 1)
    pen.fillStyle = Lanes.colours.dim
    pen.fillText(text, LEFT - 5, y)
  }

  /** @param {Pen} pen */
  function drawAxes(pen) {
    pen.textAlign = 'right'
    const skip = Math.ceil((highest - lowest) / 8)
    for (let power = lowest; power <= highest; power += skip) gridLine(pen, lasting(10 ** power), toY(10 ** power))
    for (const share of [0, 0.5, 1]) gridLine(pen, `${short(rateMax * share)}/s`, within(PARTS.rate, share))
    if (points.some(([, latency]) => latency < 0)) pen.fillText('no end', LEFT - 5, toY(-1) - 2)
    if (outages.length > 0) pen.fillText('outage', LEFT - 5, within(PARTS.outages, 0.5))
    if (recoveries.length > 0) pen.fillText('catch-up', LEFT - 5, within(PARTS.catchUps, 0.5))
    if (leaders.length > 0) pen.fillText('leader', LEFT - 5, within(PARTS.leaders, 0.5))
    // A wall clock has too many digits for an axis.
    const zero = Run.origin > 0n ? 0 : start
    const step = roundedUp(data.duration / Math.max((width - LEFT) / 80, 1))
    pen.textAlign = 'center'
    for (let tick = Math.ceil(zero / step) * step; tick <= zero + data.duration; tick += step) {
      const [text, x] = [`${Run.origin > 0n ? '+' : ''}${tick / 1e9}s`, toX(tick - zero)]
      pen.fillRect(x, BOTTOM, 1, 4)
      pen.fillText(text, Math.min(x, width - pen.measureText(text).width / 2), BOTTOM + 12)
    }
  }

  /** Faults that overlap are one path, so that they do not darken each other. @param {Pen} pen */
  function drawSpans(pen) {
    pen.fillStyle = Lanes.colours.down
    pen.beginPath()
    for (const { from, to } of faults) pen.rect(toX(from), TOP, toX(to) - toX(from), BOTTOM - TOP)
    pen.globalAlpha = 0.2
    pen.fill()
    pen.globalAlpha = 1
    for (const { from } of faults) pen.fillRect(toX(from), PARTS.rate[0] - 16, 1.5, 8)
    for (const outage of outages) drawBar(pen, outage, PARTS.outages, 'bad')
    for (const part of parts) drawBar(pen, part, PARTS.outages, PHASES[part.phase])
    for (const catchUp of catchUps) drawBar(pen, catchUp, PARTS.catchUps, 'follower')
    for (const download of downloads) drawBar(pen, download, [PARTS.catchUps[0] + 3, PARTS.catchUps[1] - 3], 'accent')
  }

  /** @param {Pen} pen @param {Span} span @param {number[]} edges @param {string} colour */
  function drawBar(pen, { from, to }, [top, bottom], colour) {
    pen.fillStyle = Lanes.colours[colour]
    pen.fillRect(toX(from), top, Math.max(toX(to) - toX(from), 2), bottom - top)
  }

  /** @param {Pen} pen */
  function drawLeaders(pen) {
    let free = LEFT
    pen.textAlign = 'left'
    pen.fillStyle = Lanes.colours.text
    pen.beginPath()
    for (const { at, name } of leaders) {
      const [x, room] = [toX(at), pen.measureText(name).width + 6]
      pen.moveTo(x, 2)
      pen.lineTo(x, BOTTOM)
      if (x < free || x + room > width) continue
      pen.fillText(name, x + 3, within(PARTS.leaders, 0.5))
      free = x + room
    }
    stroke(pen, 'leader', [4, 3])
  }

  /** @param {Pen} pen @param {string} colour @param {number[]} dash */
  function stroke(pen, colour, dash) {
    pen.strokeStyle = Lanes.colours[colour]
    pen.lineWidth = 1.3
    pen.setLineDash(dash)
    pen.stroke()
    pen.setLineDash([])
  }

  /** A dot, a cross or a hollow square. @param {Pen} pen @param {number} ending */
  function drawLatencies(pen, ending) {
    pen.fillStyle = pen.strokeStyle = Lanes.colours[OUTCOMES[ending].colour]
    pen.lineWidth = 1
    for (const [at, latency, own] of points) {
      if (own !== ending) continue
      const [x, y] = [toX(at), toY(latency)]
      if (ending === 0) pen.fillRect(x - 1, y - 1, 2.5, 2.5)
      else if (ending === 2) pen.strokeRect(x - 2, y - 2, 4, 4)
      else for (const [across, down] of [[6, 1.2], [1.2, 6]]) pen.fillRect(x - across / 2, y - down / 2, across, down)
    }
  }

  /** @param {Pen} pen @param {number} ending */
  function drawRate(pen, ending) {
    if (rates[ending].every(rate => rate === 0)) return
    pen.beginPath()
    rates[ending].forEach((rate, index) => {
      for (const at of [edge(index), edge(index + 1)]) pen.lineTo(toX(at), within(PARTS.rate, rate / rateMax))
    })
    stroke(pen, OUTCOMES[ending].colour, OUTCOMES[ending].dash)
  }

  function draw() {
    const fitted = Lanes.fit(canvas, HEIGHT)
    const pen = fitted.context
    width = fitted.width
    pen.clearRect(0, 0, width, HEIGHT)
    pen.font = FONT
    pen.textBaseline = 'middle'
    drawSpans(pen)
    drawAxes(pen)
    drawLeaders(pen)
    for (const ending of OUTCOMES.keys()) {
      drawLatencies(pen, ending)
      drawRate(pen, ending)
    }
  }

  // The page of a long history has the events of only a part of it.
  const isListed = (/** @type {Span} */ { from, to }) => data.listed === undefined || (to >= data.listed[0] && from <= data.listed[1])
  const describe = (/** @type {Span} */ { from, to }) => `${lasting(to - from)} from ${moment(from)}`

  /** Shows a span in the diagram, and selects its first event there and in the list. @param {Span} span */
  function show(span) {
    byId('unlisted').hidden = isListed(span)
    if (!isListed(span)) return
    const margin = (span.to - span.from) * 0.15
    View.rescale('time')
    View.fold(false)
    View.choose(-1)
    View.select(Math.min(Run.lowerBound(Run.at, start + span.from - (Run.origin > 0n ? ROUNDING : 0)), Run.n - 1))
    View.look(start + span.from - margin, start + span.to + margin)
    byId('tip').hidden = true
    byId('lanes').focus({ preventScroll: true })
    scrollBy(0, byId('overview').getBoundingClientRect().top - byId('bar').offsetHeight - 8)
  }

  /** @param {Span} span @param {number} x */
  const covers = ({ from, to }, x) => x >= toX(from) - REACH && x <= toX(to) + REACH

  /** @param {MouseEvent} event */
  function wordsAt({ offsetX: x, offsetY: y }) {
    const at = Math.min(Math.max(fromX(x), 0), data.duration)
    const distance = (/** @type {number[]} */ [call, latency]) => Math.hypot(toX(call) - x, toY(latency) - y)
    const near = points.filter(point => Math.abs(toX(point[0]) - x) <= REACH && distance(point) <= REACH)
    const operations = near.sort((one, other) => distance(one) - distance(other)).slice(0, 1)
    const step = Math.min(Math.floor(at / data.step), rates[0].length - 1)
    return [
      `${moment(at)}: ${OUTCOMES.map(({ name }, ending) => `${short(rates[ending][step])}/s ${name}`).join(', ')}`,
      ...operations.map(([call, latency, ending]) => `call at ${moment(call)}: ${OUTCOMES[ending].name}, ${latency < 0 ? 'no end' : `after ${lasting(latency)}`}`),
      ...outages.filter(outage => covers(outage, x)).slice(0, 1).map(outage => `outage of ${describe(outage)}; click for its events`),
      ...parts.filter(({ from, to }) => from <= at && at < to).map(({ words }) => `here: ${words}`),
      ...recoveries.filter(recovery => covers(recovery, x)).slice(0, 3).map(({ words }) => words),
      ...leaders.filter(leader => Math.abs(toX(leader.at) - x) <= REACH).slice(0, 3).map(({ name, role }) => `${name} becomes ${role}`),
      ...faults.filter(fault => covers(fault, x)).slice(0, 5).map(({ words }) => `fault: ${words}`),
    ].join('\n')
  }

  /** The outage at the pointer, or else a short span around it. @param {MouseEvent} event */
  function spanAt({ offsetX: x }) {
    const at = fromX(x)
    const near = outages.filter(outage => covers(outage, x))
    return near.find(({ from, to }) => from <= at && at <= to) ?? near[0] ?? { from: at, to: fromX(x + REACH) }
  }

  /** The longest spans, in the order of time. @template {Span} T @param {T[]} spans @param {number} count */
  function longestOf(spans, count) {
    const longest = [...spans].sort((one, other) => other.to - other.from - (one.to - one.from)).slice(0, count)
    return longest.sort((one, other) => one.from - other.from)
  }

  /** @param {Span} span @param {string} text */
  function buttonFor(span, text) {
    const button = element('button', 'jump', text)
    button.type = 'button'
    button.addEventListener('click', () => show(span))
    return button
  }

  /** A piece in the colour of a part's phase. @param {Part} part */
  function pieceOf({ phase }) {
    const piece = element('i', 'phase', '')
    piece.style.background = `var(--${PHASES[phase]})`
    return piece
  }

  /** A button, a bar of the parts, and their words. @param {Outage} outage */
  function explained(outage) {
    const [row, bar] = [element('span', 'explained', ''), element('span', 'parts', '')]
    for (const part of outage.parts) {
      const piece = pieceOf(part)
      piece.style.flexGrow = String((1000 * (part.to - part.from)) / (outage.to - outage.from))
      piece.title = part.words
      bar.append(piece)
    }
    row.append(buttonFor(outage, describe(outage)), bar, element('span', '', outage.line))
    return row
  }

  function listOutages() {
    const longest = longestOf(outages, BUTTONS_MAX)
    byId('outages').hidden = outages.length === 0
    byId('outages').append(outages.length > longest.length ? `The ${longest.length} longest outages:` : 'Outages:')
    const phases = [...new Map(parts.map(part => [part.phase, part])).values()].sort((one, other) => one.phase - other.phase)
    for (const part of phases) {
      const key = element('span', '', '')
      key.append(pieceOf(part), ` ${part.name}`)
      byId('outages').append(key)
    }
    const withRows = longestOf(outages.filter(outage => outage.parts.length > 0), ROWS_MAX)
    byId('outages').append(...withRows.map(explained))
    for (const outage of longest.filter(outage => !withRows.includes(outage))) {
      const button = buttonFor(outage, describe(outage))
      button.title = outage.line
      byId('outages').append(button)
    }
  }

  function listRecoveries() {
    const longest = longestOf(recoveries, ROWS_MAX)
    byId('recoveries').hidden = recoveries.length === 0
    byId('recoveries').append(`${recoveries.length > longest.length ? `The ${longest.length} longest catch-ups` : 'Catch-ups'} and downloads (the thin bars):`)
    byId('recoveries').append(...longest.map(recovery => buttonFor(recovery, `${moment(recovery.from)}: ${recovery.words}`)))
  }

  function build() {
    byId('plots').hidden = false
    // The explanation of a failure keeps the top of the page.
    if (Run.finding.verdict === 'passed') byId('bar').before(byId('plots'))
    byId('measured').textContent = Run.measured ?? ''
    byId('thinned').hidden = !data.isThinned
    byId('whole').hidden = data.listed === undefined
    byId('elected').hidden = leaders.length === 0
    listOutages()
    listRecoveries()
    canvas.addEventListener('click', event => show(spanAt(event)))
    canvas.addEventListener('pointermove', event => Main.showTip(wordsAt(event), event))
    canvas.addEventListener('pointerleave', () => { byId('tip').hidden = true })
  }

  return { build, draw, roundedUp, stroke, toX, outages, faults, leaders }
})()
