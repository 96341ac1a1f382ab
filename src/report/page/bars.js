'use strict'
// The bars of the operations, from call to return, with their labels. Those that the search or the chosen key leaves out are pale.

const Bars = (() => {
  const { GUTTER } = Lanes
  const colours = /** @type {Record<string, string>} */ (Lanes.colours)
  // A thinner bar has no label.
  const LABELLED_HEIGHT = 12
  const [FAILED, NEVER_ANSWERED] = [1, 2]
  const conflict = new Set(Run.conflicts.flat())
  // The operations in the order in which they begin; where they begin, and how far those up to each of them reach.
  const inOrder = [...Run.operations].sort((a, b) => a.begin - b.begin)
  const begins = Int32Array.from(inOrder, operation => operation.begin)
  const reaches = Int32Array.from(inOrder, operation => operation.drawnTo)
  for (let place = 1; place < reaches.length; place++) reaches[place] = Math.max(reaches[place], reaches[place - 1])
  const indexAt = new Int32Array(Run.n).fill(-1)
  for (const { index, invoke, end } of Run.operations) for (const row of [invoke, end]) if (row >= 0) indexAt[row] = index
  // The bars of the last frame. A later one covers an earlier one.
  /** @type {{ operation: any, begin: number, end: number, top: number, height: number }[]} */
  let drawn = []

  /** @param {number} row */
  const px = row => Lanes.toX(View.x(row))
  /** @param {number} row */
  const operationAt = row => Run.operations[indexAt[row]]
  // An operation without an answer may still happen after its client has given up.
  const isOpen = operation => operation.end < 0 || operation.ending === NEVER_ANSWERED
  const isFound = ({ invoke, end }) => View.terms.length === 0 || View.shown[invoke] || View.shown[end]
  const isPale = operation => !Choice.has(operation.index) || !isFound(operation)

  /** @param {number} from @param {number} to */
  function within(from, to) {
    const begun = inOrder.slice(Run.lowerBound(reaches, from), Run.lowerBound(begins, to))
    return begun.filter(operation => operation.drawnTo >= from && operation.begin >= 0)
  }

  /** @param {CanvasRenderingContext2D} c @param {{ from: number, to: number, width: number, isFew: boolean }} frame */
  function draw(c, frame) {
    const clamped = (/** @type {number} */ x) => Math.min(Math.max(x, GUTTER - 4), frame.width + 4)
    const [lastColumns, onTop] = [new Map(), /** @type {typeof drawn} */ ([])]
    const selected = operationAt(View.row)
    drawn = []
    for (const operation of within(frame.from, frame.to)) {
      if (Lanes.of[operation.place] === null || (View.isFolded && !Lanes.isOfStory(operation))) continue
      const begin = px(operation.begin)
      const end = operation.drawnTo >= Run.n ? Lanes.toX(Math.max(View.last(), View.to)) : px(operation.drawnTo)
      const [top, pitch] = [Lanes.barTop(operation), Lanes.barPitch(operation)]
      const isFeatured = conflict.has(operation.index) || operation === selected
      if (end - begin < 1 && lastColumns.get(top) === Math.floor(end) && !isFeatured) continue
      lastColumns.set(top, Math.floor(end))
      const height = pitch >= 3 ? pitch - 1 : pitch
      const bar = { operation, begin: clamped(begin), end: Math.max(clamped(end) - 1, clamped(begin) + 1.5), top, height }
      if (isFeatured) onTop.push(bar)
      else drawn.push(bar)
    }
    drawn = drawn.concat(onTop)
    for (const bar of drawn) {
      c.globalAlpha = isPale(bar.operation) ? 0.15 : 1
      paint(c, bar)
      // The caption of a step has the words of its operation.
      if (!View.isFolded || !Story.stepAt.has(bar.operation.end)) label(bar, frame)
    }
    c.globalAlpha = 1
    const marked = View.isFolded ? undefined : onTop.find(bar => bar.operation === selected)
    if (marked === undefined) return
    c.strokeStyle = colours.select
    c.lineWidth = 1.5
    c.strokeRect(marked.begin - 3, marked.top - 3, marked.end - marked.begin + 6, marked.height + 6)
  }

  // An operation without an answer fades out.
  /** @param {CanvasRenderingContext2D} c @param {typeof drawn[0]} bar */
  function paint(c, { operation, begin, end, top, height }) {
    const breadth = end - begin
    const isViolated = operation.keyVerdict === 'violated'
    const tint = isViolated ? colours.badground : operation.keyVerdict === 'undecided' ? colours.raised : colours.follower
    // A failed operation is often very short, and a thin pale bar could not be seen.
    const grey = breadth < 6 ? colours.dim : colours.unattached
    c.fillStyle = operation.ending === FAILED ? grey : tint
    if (operation.ending === NEVER_ANSWERED) {
      const fading = c.createLinearGradient(begin, 0, begin + Math.max(breadth, 40), 0)
      fading.addColorStop(0, tint)
      fading.addColorStop(1, colours.ground)
      c.fillStyle = fading
    }
    c.fillRect(begin, top, breadth, height)
    if (conflict.has(operation.index)) {
      c.strokeStyle = colours.bad
      c.lineWidth = 2.5
      c.strokeRect(begin - 1, top - 1, breadth + 2, height + 2)
    } else if (operation.keyVerdict !== undefined) {
      c.strokeStyle = isViolated ? colours.bad : colours.unsure
      c.lineWidth = 0.75
      c.setLineDash(isViolated ? [] : [3, 2])
      c.strokeRect(begin, top, breadth, height)
      c.setLineDash([])
    }
  }

  // The free part of an operation's line, between its neighbours.
  /** @param {any} operation @param {number} width */
  function roomOf(operation, width) {
    const [before, after] = [operation.previous, operation.next].map(other => (View.isFolded && other && !Lanes.isOfStory(other) ? undefined : other))
    const left = before === undefined ? GUTTER : Math.max(px(Math.min(before.drawnTo, Run.n - 1)), GUTTER)
    return { left, right: after === undefined ? width : Math.min(px(after.begin), width) }
  }

  // A label that is longer than its bar takes the free room after the bar, or before it.
  /** @param {typeof drawn[0]} bar @param {{ width: number, isFew: boolean }} frame */
  function label(bar, { width, isFew }) {
    const { operation, end } = bar
    if (bar.height < LABELLED_HEIGHT) return
    const [begin, y, isInConflict] = [Math.max(bar.begin, GUTTER), bar.top + bar.height / 2, conflict.has(operation.index)]
    const { left, right } = roomOf(operation, width)
    if (right - left < 40 || (end - begin < 50 && !isFew && !isInConflict)) return
    const text = ['', '✕ ', '? '][operation.ending] + Run.texts[operation.text]
    const inside = { x: begin + 4, y, room: right - begin - 8 }
    const beside = [{ x: end + 6, y, room: right - end - 10 }, { x: begin - 6, y, side: 1, room: begin - left - 10 }]
    const across = [inside, { x: end - 4, y, side: 1, room: end - left - 8 }]
    /** @type {object[]} */
    const spots = [{ ...inside, room: end - begin - 6 }, ...beside, ...across]
    if (Labels.breadth(text, Labels.font(11)) > Math.max(right - begin, end - left) - 8) spots.push({ x: left + 4, y, room: right - left - 8 })
    if (end - begin >= 50 || isInConflict) spots.push({ ...inside, mayCut: true })
    const colour = isPale(operation) ? colours.unattached : colours.text
    Labels.add({ rank: Labels.RANK.operation - (isInConflict ? 0.5 : 0), text, colour, spots })
  }

  // Whether the window has a bar between two others that is shorter than its label.
  function areCrowded() {
    const [from, to] = [View.rowAt(View.from), View.rowAt(View.to)]
    const isBetween = operation => operation.previous?.drawnTo >= from && operation.next?.begin < to
    return within(from, to).some(operation => isBetween(operation) && px(operation.drawnTo) - px(operation.begin) < Stretch.labelPixels(operation))
  }

  // The last row of the operation whose bar is at this point of the canvas; -1 if there is none.
  /** @param {number} x @param {number} y */
  function at(x, y) {
    const gap = (/** @type {typeof drawn[0]} */ { top, height }) => Math.max(top - y, y - top - height, 0)
    const atHeight = drawn.filter(bar => gap(bar) <= 1).reverse().sort((one, other) => gap(one) - gap(other))
    const hit = (/** @type {number} */ reach) => atHeight.find(({ begin, end }) => x >= begin - reach && x <= end + reach)
    const operation = (hit(0) ?? hit(3))?.operation
    return operation === undefined ? -1 : Math.max(operation.end, operation.invoke)
  }

  // Further lines about a call or a return: both times of its operation, its lines in the file, and an answer that its label abridges.
  /** @param {number} row */
  function words(row) {
    const operation = operationAt(row)
    if (operation === undefined) return ''
    const called = operation.invoke < 0 ? '' : `called at ${Run.timeOf(operation.invoke)}, `
    const ended = isOpen(operation) ? 'never answered' : `${operation.ending === FAILED ? 'failed' : 'returned'} at ${Run.timeOf(operation.end)}`
    const lines = Lines.words(operation) === '' ? '' : `\n${Lines.words(operation)} of the file`
    return `\n${called}${ended}${lines}${operation.answer === undefined ? '' : `\nanswer: ${operation.answer}`}`
  }

  // The bar of an operation in the last frame; undefined if the window does not have it.
  /** @param {any} operation */
  const barOf = operation => drawn.find(bar => bar.operation === operation)

  return { draw, at, barOf, words, operationAt, isOpen, areCrowded }
})()
