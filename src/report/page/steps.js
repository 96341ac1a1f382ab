'use strict'
// Draws the steps of the story: a number and a caption for each, their times on the axis, and the texts of their messages.

const Steps = (() => {
  const { colours } = Lanes
  const { RANK } = Labels
  const CAPTION_MAX = 340
  // The captions of steps that are closer than this may be in each other's way.
  const CLOSE = 200
  const px = row => Lanes.toX(View.x(row))
  const inView = () => Story.steps.filter(({ row }) => View.x(row) >= View.from && View.x(row) <= View.to)

  // Where steps are too close for all numbers, the later ones get the room.
  function draw() {
    const steps = inView()
    for (const step of [...steps].reverse()) {
      const [x, y] = [px(step.row), Lanes.of[step.place].middle]
      const disc = step.isViolation ? colours.bad : colours.text
      const spots = [0, -21, 21].map(offset => ({ x, y: y + offset, side: 0.5 }))
      Labels.add({ rank: RANK.number, text: String(step.number), weight: 700, size: 12, colour: colours.ground, disc, spots })
    }
    for (const place of new Set(steps.map(step => step.place))) captions(steps.filter(step => step.place === place))
  }

  // A caption keeps away from the arrow of its step. The captions of close steps alternate between the sides of their lane.
  function captions(steps) {
    const ways = []
    steps.forEach((step, index) => {
      const isClose = index > 0 && px(step.row) - px(steps[index - 1].row) < CLOSE
      ways.push(isClose ? -ways[index - 1] : freeWay(step))
    })
    steps.forEach((step, index) => {
      const others = steps.filter((_, other) => other !== index && ways[other] === ways[index])
      const share = Math.min(CAPTION_MAX, ...others.map(other => Math.abs(px(other.row) - px(step.row)))) - 8
      caption(step, Lanes.of[step.place].kind === 'world' && View.isFolded ? [-1] : [ways[index], -ways[index]], step.isViolation ? CAPTION_MAX : share)
    })
  }

  // The side of a step without its arrow: -1 is above, 1 below.
  function freeWay({ row, place }) {
    const sent = [...Story.leadsTo].find(([message, step]) => step === row && Story.messages.has(message))?.[0]
    const other = Lanes.of[sent === undefined ? Run.peer[row] : Run.place[sent]]
    return other && other.top < Lanes.of[place].top ? 1 : -1
  }

  // A caption takes no more than its share of the lane, so that it leaves room for those of its neighbours.
  function caption(step, ways, share) {
    const [x, y] = [px(step.row), Lanes.of[step.place].middle]
    const at = (room, mayCut) => ways.map(way => ({ x, y: y + way * 13, side: 0.5, rise: way < 0 ? 1 : 0, wraps: true, slides: true, room, mayCut }))
    const whole = [Math.min(share, 170), share].flatMap(room => at(room, false))
    const beside = (View.isFolded ? [] : [0, 1]).map(side => ({ x: x + (side === 0 ? 17 : -17), y, side, wraps: true, room: 330 }))
    const spots = [...whole, ...beside, ...[share, share * 0.7].filter(room => room > 60).flatMap(room => at(room, true))]
    // The arrow shows the two ends of a Kafka request, so its caption begins with the request's name.
    const words = Run.brokers?.carriers[Run.kind[step.row] === Run.K.received ? Run.cause[step.row] : step.row] ?? step.words
    const [colour, weight] = step.isViolation ? [colours.bad, 700] : [colours.text, 500]
    Labels.add({ rank: RANK.caption - Number(step.isViolation) / 2, text: words.replace('__cluster_metadata-0/', ''), size: 12, weight, colour, back: colours.ground, spots })
  }

  // On the scale of the story, the axis has the time of each step, and the length of long gaps.
  function drawAxis(c) {
    const steps = inView()
    steps.forEach(({ row, place }, index) => {
      const [x, before] = [px(row), steps[index - 1]?.row]
      c.fillStyle = colours.line
      c.globalAlpha = 0.6
      c.fillRect(Math.round(x), Lanes.AXIS - 4, 1, View.isFolded ? Lanes.of[place].middle - Lanes.AXIS : Lanes.height())
      c.globalAlpha = 1
      const isSame = before !== undefined && Run.at[before] === Run.at[row]
      Labels.add({ rank: RANK.axis, text: isSame ? 'same time' : Story.time(row), colour: colours.dim, spots: [{ x, y: 10, side: 0.5 }] })
      if (before === undefined || !Story.isLong(before, row)) return
      const spots = [{ x: (px(before) + x) / 2, y: 10, side: 0.5 }]
      Labels.add({ rank: RANK.band, text: `+${duration(Run.at[row] - Run.at[before])}`, weight: 600, colour: colours.text, back: colours.raised, spots })
    })
    if (steps.length > 0) return
    for (const share of [0.1, 0.3, 0.5, 0.7, 0.9]) {
      const row = Math.min(View.rowAt(View.from + (View.to - View.from) * share), Run.n - 1)
      Labels.add({ rank: RANK.axis, text: Story.time(row), colour: colours.dim, spots: [{ x: px(row), y: 10, side: 0.5 }] })
    }
  }

  // The text of a message stands on its arrow, clear of the lines of the lanes.
  function labelMessage(row, [x, y, endX, endY]) {
    const isClear = (at, gap) => Lanes.lanes.every(lane => lane.height === 0 || Math.abs(lane.middle - at) > gap)
    const along = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2, 0.85, 0.15].map(share => ({ x: x + (endX - x) * share, y: y + (endY - y) * share, side: 0.5, room: 220 }))
    const spots = [34, 16].flatMap(gap => along.filter(spot => isClear(spot.y, gap)))
    Labels.add({ rank: RANK.message, text: Run.shortLabel(row), colour: Lanes.messageColour(row), back: colours.ground, spots })
  }

  const duration = nanoseconds => (nanoseconds < 1e9 ? `${Math.round(nanoseconds / 1e6)} ms` : `${(nanoseconds / 1e9).toFixed(1)} s`)

  // The row of the step whose number is at this point of the canvas; -1 if there is none.
  function at(x, y) {
    const distance = step => Math.hypot(px(step.row) - x, Lanes.of[step.place].middle - y)
    return inView().filter(step => distance(step) <= 11).sort((a, b) => distance(a) - distance(b))[0]?.row ?? -1
  }

  return { draw, drawAxis, labelMessage, at }
})()
