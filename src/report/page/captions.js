'use strict'
// The captions of the story's steps. Each begins with the number of its step, and stands as near to it as the others allow.
// A folded diagram makes its lanes high enough for all of them. Otherwise, a caption without room is left out.

const Captions = (() => {
  const LINE = 14
  // From the line of a lane to the nearest caption.
  const CLEARANCE = 13
  // The room on each side of a lane that is not folded.
  const FIXED_ROOM = 3 * LINE + 2
  const [WIDTH_MIN, WIDTH_MAX, LINES_MAX] = [120, 340, 8]
  /** @typedef {{step: any, x: number, left: number, width: number, height: number, lines: string[], way: number, depth: number}} Box */
  /** @type {Box[]} */
  let boxes = []
  const weight = step => (step.isViolation ? 700 : 500)

  // The arrow shows the two ends of a Kafka request, so its caption begins with the request's name.
  function text({ number, row, words }) {
    const carried = Run.brokers?.carriers[Run.kind[row] === Run.K.received ? Run.cause[row] : row]
    const told = carried === undefined ? words : `${carried}${Run.isLost(row) ? ' (NEVER ARRIVES)' : ''}`
    return `${number}. ${told.replace('__cluster_metadata-0/', '')}`
  }

  // The side of a step without its arrow: -1 is above, 1 below.
  function freeWay({ row, place }) {
    const sent = [...Story.leadsTo].find(([message, step]) => step === row && Story.messages.has(message))?.[0]
    const [other, own] = [sent === undefined ? Run.peer[row] : Run.place[sent], place].map(of => Lanes.lanes.findIndex(lane => lane.place === of))
    return other >= 0 && other < own ? 1 : -1
  }

  /** The least distance from the lane at which the box touches no other. @param {Box} box */
  function depthOf({ step, left, width, height, way }) {
    const others = boxes.filter(other => other.step.place === step.place && other.way === way && other.left < left + width + 10 && left < other.left + other.width + 10)
    const isFree = depth => others.every(other => depth >= other.depth + other.height + 4 || depth + height + 4 <= other.depth)
    return Math.min(...[0, ...others.map(other => other.depth + other.height + 4)].filter(isFree))
  }

  /** The possible boxes of a step's caption, the best first. @returns {Box[]} */
  function boxesOf(step) {
    const [x, font] = [Lanes.toX(View.x(step.row)), Labels.font(12, weight(step))]
    const [from, to] = [Lanes.toX(View.from) + 3, Lanes.toX(View.to)]
    // The text gets about three lines, and no word is broken.
    const wanted = Math.max(Labels.breadth(text(step), font) / 2.6, Labels.longestWord(text(step), font), WIDTH_MIN)
    const lines = Labels.wrapped(text(step), font, Math.min(wanted, WIDTH_MAX, to - from), LINES_MAX)
    const [width, height] = [Math.max(...lines.map(line => Labels.breadth(line, font))), lines.length * LINE]
    const ways = Run.places[step.place] === 'world' ? [-1] : [freeWay(step), -freeWay(step)]
    const lefts = [x - width / 2, x - 8, x + 8 - width].map(left => Math.max(from, Math.min(left, to - width)))
    const all = ways.flatMap(way => lefts.map(left => ({ step, x, left, width, height, lines, way, depth: 0 })))
    return all.map(box => ({ ...box, depth: depthOf(box) })).sort((a, b) => a.depth - b.depth)
  }

  // Places the captions of the steps in the window. The violation chooses first.
  function arrange() {
    boxes = []
    for (const step of Steps.inView().sort((a, b) => b.isViolation - a.isViolation)) {
      const [box] = boxesOf(step)
      if (View.isFolded || box.depth + box.height <= FIXED_ROOM) boxes.push(box)
    }
  }

  // The room that a lane with steps needs above its line (-1) or below it (1).
  function room(place, way) {
    if (!View.isFolded) return way > 0 && Run.places[place] === 'world' ? 0 : FIXED_ROOM
    return Math.max(0, ...boxes.filter(box => box.step.place === place && box.way === way).map(box => box.depth + box.height))
  }

  /** @param {CanvasRenderingContext2D} c */
  function draw(c) {
    const { colours } = Lanes
    for (const { step, x, left, lines, way, depth } of boxes) {
      const { middle } = Lanes.of[step.place]
      c.fillStyle = colours['dim']
      c.fillRect(Math.round(x), middle, 1, way * (CLEARANCE + depth))
      const spots = [{ x: left, y: middle + way * (CLEARANCE + depth), rise: way < 0 ? 1 : 0 }]
      const colour = colours[step.isViolation ? 'bad' : 'text']
      Labels.add({ rank: Labels.RANK.caption, lines, size: 12, weight: weight(step), colour, back: colours['ground'], spots })
    }
  }

  return { arrange, room, draw }
})()
