'use strict'
// Draws the steps of the story: a number and a caption for each, their times on the axis, and the texts of their messages.

const Steps = (() => {
  const { colours } = Lanes
  const { RANK } = Labels
  const px = row => Lanes.toX(View.x(row))
  const inView = () => Story.steps.filter(({ row }) => View.x(row) >= View.from && View.x(row) <= View.to)

  // Where steps are too close for all numbers, the later ones get the room.
  function draw(c) {
    for (const step of inView().reverse()) {
      const [x, y] = [px(step.row), Lanes.of[step.place].middle]
      const disc = step.isViolation ? colours.bad : step.decisive.length > 0 ? colours.accent : colours.text
      const spots = [0, -21, 21].map(offset => ({ x, y: y + offset, side: 0.5, slides: true }))
      Labels.add({ rank: RANK.number, text: String(step.number), weight: 700, size: 12, colour: colours.ground, disc, spots })
    }
    Captions.draw(c)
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
    const isClear = (at, gap) => Lanes.lanes.every(lane => Math.abs(lane.middle - at) > gap)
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

  return { inView, draw, drawAxis, labelMessage, at }
})()
