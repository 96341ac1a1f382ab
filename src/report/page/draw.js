'use strict'
// Draws the lanes. A few events are drawn one by one, with their messages. Of many, bars show the number, so the cost
// of a frame depends on the width of the window and not on the length of the run. A folded diagram has only the story.

const Draw = (() => {
  const { lanes, of, colours, GUTTER } = Lanes
  const { K } = Run
  const { RANK } = Labels
  const ONE_BY_ONE = 2000
  const hint = document.getElementById('hint')
  let c = null
  let width = 0
  let isFew = true

  function draw() {
    const fitted = Lanes.fit(Lanes.canvas, Lanes.height())
    c = fitted.context
    width = fitted.width
    c.fillStyle = colours.ground
    c.fillRect(0, 0, width, Lanes.height())
    const from = View.rowAt(View.from)
    const to = View.rowAt(View.to)
    isFew = to - from <= ONE_BY_ONE
    drawGround()
    for (const lane of lanes) if (lane.kind === 'node') drawNode(lane, from, to)
    Bars.draw(c, { from, to, width, isFew })
    drawFaultLines(from, to)
    if (View.isFolded) {
      drawStory()
    } else if (isFew) {
      drawMessages(from, to)
      drawEvents(from, to)
    } else {
      Density.draw(c, width, from, to)
      for (const row of Run.violations) if (row >= from && row < to) drawEvent(row)
    }
    drawSelection()
    Steps.draw(c)
    Order.draw(c)
    Labels.write(c, GUTTER, width)
    c.clearRect(0, 0, GUTTER, Lanes.height())
    hint.hidden = isFew || View.isFolded
    hint.textContent = `${(to - from).toLocaleString('en')} events here: bars say how many; zoom in for each of them`
  }

  const px = row => Lanes.toX(View.x(row))
  const clampX = pixel => Math.min(Math.max(pixel, GUTTER - 4), width + 4)

  function drawGround() {
    c.fillStyle = colours.line
    for (const lane of lanes) c.fillRect(GUTTER, View.isFolded && lane.kind !== 'world' ? lane.middle : lane.top, width, 1)
    if (View.by === 'story') return Steps.drawAxis(c)
    if (View.by === 'labels') return drawStretchedAxis()
    const origin = View.by === 'steps' ? 0n : Run.origin
    const step = BigInt(Math.round(niceStep((View.to - View.from) / (width / (origin > 0 ? 160 : 110)))))
    for (let mark = (origin + BigInt(Math.floor(View.from))) / step * step; mark - origin < View.to; mark += step) {
      const x = Lanes.toX(Number(mark - origin))
      if (mark < 0 || x < GUTTER) continue
      c.fillStyle = colours.line
      c.fillRect(Math.round(x), Lanes.AXIS - 5, 1, Lanes.height())
      const text = View.by === 'steps' ? `#${mark}` : Run.time(mark, Math.max(0, 10 - String(step).length))
      Labels.add({ rank: RANK.axis, text, colour: colours.dim, spots: [{ x: x + 3, y: 10 }] })
    }
  }

  // Distances do not show time, so each mark stands at an event.
  function drawStretchedAxis() {
    const step = 130 / Lanes.scale()
    for (let mark = Math.ceil(View.from / step) * step; mark < View.to && View.rowAt(mark) < Run.n; mark += step) {
      const row = View.rowAt(mark)
      c.fillRect(Math.round(px(row)), Lanes.AXIS - 5, 1, Lanes.height())
      Labels.add({ rank: RANK.axis, text: Run.timeOf(row), colour: colours.dim, spots: [{ x: px(row) + 3, y: 10 }] })
    }
  }

  function niceStep(least) {
    const power = 10 ** Math.floor(Math.log10(Math.max(least, 1)))
    return Math.max(1, [1, 2, 5, 10].map(factor => factor * power).find(step => step >= least))
  }

  // A node's role and epoch as a band, its cursors as lines on one scale for all nodes.
  function drawNode(lane, from, to) {
    const node = Nodes.of.get(lane.place)
    if (node === undefined) return
    const { role, epoch } = node
    let index = Math.max(Nodes.index(role, from), 0)
    let drawnTo = -1
    for (; index < role.at.length && role.at[index] <= to; index++) {
      const begin = clampX(px(role.at[index]))
      const next = index + 1 < role.at.length ? role.at[index + 1] : Run.n
      const end = next < Run.n ? clampX(px(next)) : clampX(Lanes.toX(View.last()))
      if (end - begin < 0.7 && Math.floor(end) === drawnTo) continue
      drawnTo = Math.floor(end)
      drawBand(lane, role.value[index], Nodes.index(epoch, role.at[index]), epoch, begin, end)
    }
    drawChanges(lane, epoch, role, from, to)
    drawPauses(lane, node.paused, from, to)
    if (View.isFolded) return
    drawCursor(lane, node.hw, from, to, colours.hw, [])
    drawCursor(lane, node.end, from, to, colours.end, [2, 3])
  }

  function drawBand(lane, value, epochIndex, epoch, begin, end) {
    const name = Run.roleName(value)
    c.fillStyle = Lanes.roleColour(value)
    const isThin = ['follower', 'unattached', 'starting', 'ready', 'idle'].includes(name)
    const [offset, thickness] = !isThin ? [2, 15] : View.isFolded ? [7, 5] : [11, 5]
    c.fillRect(begin, lane.band + offset, Math.max(end - begin, 1), thickness)
    if (name === 'down') {
      c.fillStyle = colours.ground
      for (let x = begin + 3; x < end - 2; x += 6) c.fillRect(x, lane.band + 6, 3, 7)
    }
    if (end - Math.max(begin, GUTTER) < 28) return
    const at = epochIndex < 0 || name === 'down' || name === 'starting' ? '' : `@${epoch.value[epochIndex]}`
    const look = isThin || name === 'down' ? { colour: colours.dim, back: colours.ground } : { colour: '#000000' }
    // The number of a step may stand where the band begins.
    const spots = (View.isFolded ? [9, 17, 34, 60, 100] : [4]).map(gap => Math.max(begin, GUTTER) + gap).map(x => ({ x, y: lane.band + 9.5, room: end - x - 2 }))
    Labels.add({ rank: RANK.band, text: `${name}${at}`, weight: name === 'leader' ? 700 : 400, spots, ...look })
  }

  // An epoch that changes while the role stays is a notch in the band.
  function drawChanges(lane, epoch, role, from, to) {
    let drawn = -9
    for (let index = Math.max(Nodes.index(epoch, from), 0); index < epoch.at.length && epoch.at[index] <= to; index++) {
      const x = px(epoch.at[index])
      if (x - drawn < 1 || x < GUTTER || (View.isFolded && role.at.includes(epoch.at[index]))) continue
      c.fillStyle = colours.text
      c.fillRect(x, lane.band + 2, 1, 15)
      if (x - drawn > 44 && !role.at.includes(epoch.at[index])) {
        Labels.add({ rank: RANK.change, text: `@${epoch.value[index]}`, colour: colours.text, back: colours.ground, spots: [{ x: x + 4, y: lane.band + 9.5 }] })
      }
      drawn = x
    }
  }

  function drawPauses(lane, paused, from, to) {
    for (let index = Math.max(Nodes.index(paused, from), 0); index < paused.at.length && paused.at[index] <= to; index++) {
      if (paused.value[index] !== 1) continue
      const begin = clampX(px(paused.at[index]))
      const end = index + 1 < paused.at.length ? clampX(px(paused.at[index + 1])) : width
      c.fillStyle = colours.down
      for (let x = begin; x < end; x += 5) c.fillRect(x, lane.band + 20, 2, 4)
    }
  }

  let low = 0
  let high = 1
  // The least and the greatest offset within the window, over all nodes.
  function measure(from, to) {
    low = Infinity
    high = -Infinity
    for (const node of Nodes.of.values()) {
      for (const track of [node.hw, node.end]) {
        const begin = Math.max(Nodes.index(track, from), 0)
        const end = Math.max(Nodes.index(track, to), begin)
        const step = Math.max(1, Math.floor((end - begin) / 500))
        for (let index = begin; index <= end && index < track.at.length; index += step) {
          if (track.value[index] < 0) continue
          low = Math.min(low, track.value[index])
          high = Math.max(high, track.value[index])
        }
        if (end < track.at.length && track.value[end] >= 0) high = Math.max(high, track.value[end])
      }
    }
    if (high <= low) [low, high] = [low - 1, low + 1]
  }

  function drawCursor(lane, track, from, to, colour, dash) {
    if (lane === lanes.find(one => one.kind === 'node') && track === Nodes.of.get(lane.place).hw) measure(from, to)
    const y = value => lane.top + lane.height - 4 - ((value - low) / (high - low)) * (lane.height - 28)
    c.strokeStyle = colour
    c.lineWidth = 1.25
    c.globalAlpha = 0.75
    c.setLineDash(dash)
    c.beginPath()
    let isDown = false
    const begin = Math.max(Nodes.index(track, from), 0)
    const end = Nodes.index(track, to) + 1
    // Of many changes in one column of pixels, the last is drawn.
    const isCrowded = end - begin > 2 * width
    for (let index = begin; index < end; index++) {
      const x = clampX(px(track.at[index]))
      if (isCrowded) index = Math.max(index, Run.lowerBound(track.at, View.rowAt(Lanes.fromX(x + 1)), index, end) - 1)
      const value = track.value[index]
      if (value < 0) {
        isDown = false
        continue
      }
      if (isDown) c.lineTo(x, y(value))
      else c.moveTo(x, y(value))
      c.lineTo(index + 1 < track.at.length ? clampX(px(track.at[index + 1])) : clampX(Lanes.toX(View.last())), y(value))
      isDown = true
    }
    c.stroke()
    c.setLineDash([])
    c.globalAlpha = 1
  }

  function drawFaultLines(from, to) {
    const lane = lanes.find(one => one.kind === 'world')
    if (lane === undefined) return
    // A history has no lanes of nodes that would show the effect of an earlier fault.
    const earlier = Run.faults[Run.lowerBound(Run.faults, from) - 1]
    if (Run.isRecorded && earlier !== undefined && isDrawn(earlier)) {
      const next = Run.faults[Run.lowerBound(Run.faults, from)]
      const spots = [{ x: GUTTER + 4, y: lane.top + 9, room: (next < to ? px(next) : width) - GUTTER - 14, mayCut: true }]
      Labels.add({ rank: RANK.fault, text: `◂ ${Run.timeOf(earlier)}: ${Run.words(earlier)}`, colour: colours.fault, back: colours.ground, spots })
    }
    // The last column of pixels with a frequent fault, and with another one.
    const drawn = [-9, -9]
    for (let index = Run.lowerBound(Run.faults, from); index < Run.faults.length && Run.faults[index] < to; index++) {
      const row = Run.faults[index]
      const x = px(row)
      // Among many events, the frequent faults would hide the others.
      const weight = Number(Story.has(row))
      const isFaint = !isFew && weight === 0
      if (!isDrawn(row) || x - drawn[weight] < 2) continue
      drawn[weight] = x
      c.fillStyle = colours.fault
      c.globalAlpha = 0.25
      if (!View.isFolded) c.fillRect(x, lane.top, 1, isFaint ? 8 : Lanes.height())
      c.globalAlpha = 1
      if (isFaint) continue
      triangle(x, lane.top + 9, View.isFolded ? 4 : 5, colours.fault)
      if (Story.stepAt.has(row)) continue
      const text = View.isFolded || !isFew ? Run.shortLabel(row) : Run.label(row)
      const spots = [{ x: x - 4, y: lane.top + 23, room: 400, mayCut: true, slides: true }]
      Labels.add({ rank: RANK.fault - weight / 4, text, colour: colours.fault, back: colours.ground, spots })
    }
  }

  const isDrawn = row => View.shown[row] && (!View.isFolded || Story.has(row))

  // The messages of the story. An arrow ends at the step to which its message led.
  function drawStory() {
    const batches = new Map()
    for (const row of Story.messages) gatherMessage(batches, row, Story.leadsTo.get(row) ?? Run.arrives[row])
    for (const line of [...batches.values()].flat()) {
      const [x, y, endX, endY, row] = line
      if (Run.arrives[row] < 0) continue
      const share = (Story.leadsTo.has(row) ? 12 : 8) / Math.hypot(endX - x, endY - y)
      line.splice(2, 2, endX - (endX - x) * share, endY - (endY - y) * share)
      if (!Story.stepAt.has(row)) Steps.labelMessage(row, line)
    }
    drawBatches(batches, 1.4, true)
  }

  function triangle(x, y, size, colour) {
    c.fillStyle = colour
    c.beginPath()
    c.moveTo(x - size, y - size)
    c.lineTo(x + size, y - size)
    c.lineTo(x, y + size)
    c.fill()
  }

  function drawMessages(from, to) {
    // Messages that were sent before the window and arrive in it or behind it.
    const earliest = Math.max(0, from - 2000)
    const batches = new Map()
    for (let row = earliest; row < to; row++) {
      if (Run.kind[row] === K.sent && (row >= from || Run.arrives[row] >= from)) gatherMessage(batches, row, Run.arrives[row])
      else if (row >= from && Run.kind[row] === K.received && (Run.isRepeated[row] || Run.cause[row] < earliest)) gatherMessage(batches, Run.cause[row], row)
    }
    drawBatches(batches, 1, to - from <= 800)
  }

  // Lines of one colour and dash are drawn at once.
  function gatherMessage(batches, row, arrival) {
    if (row < 0 || !View.shown[row]) return
    const lane = of[Run.place[row]]
    const other = Run.peer[row] < 0 ? null : of[Run.peer[row]]
    if (lane === null || other === null) return
    if (arrival < 0) {
      const way = other.middle - lane.middle
      return put(batches, Run.isLost(row) ? 'lost' : 'open', [px(row), lane.middle, px(row) + 7, lane.middle + Math.sign(way) * Math.min(Math.abs(way) / 2, 30), row])
    }
    const isSlow = Run.at[arrival] - Run.at[row] > Run.slow
    put(batches, `${isSlow ? 'slow' : 'soon'} ${Lanes.messageColour(row)}`, [px(row), lane.middle, px(arrival), other.middle, row])
  }

  function put(batches, style, line) {
    const lines = batches.get(style)
    if (lines === undefined) batches.set(style, [line])
    else lines.push(line)
  }

  function drawBatches(batches, lineWidth, hasHeads) {
    c.globalAlpha = lineWidth > 1 ? 1 : 0.7
    for (const [style, lines] of batches) {
      c.setLineDash({ lost: [2, 2], open: [2, 2], slow: [6, 4], soon: [] }[style.slice(0, 4)])
      c.strokeStyle = { lost: colours.fault, open: colours.dim }[style] ?? style.slice(5)
      c.lineWidth = lineWidth
      c.beginPath()
      for (const [x, y, endX, endY] of lines) {
        c.moveTo(x, y)
        c.lineTo(endX, endY)
      }
      c.stroke()
      c.setLineDash([])
      c.fillStyle = c.strokeStyle
      c.beginPath()
      if (style === 'lost') for (const [, , x, y] of lines) cross(x, y)
      else if (hasHeads && style !== 'open') for (const line of lines) arrowHead(line, lineWidth)
      if (style === 'lost') c.stroke()
      else c.fill()
    }
    c.globalAlpha = 1
  }

  function drawMessage(row, lineWidth, arrival = Run.arrives[row]) {
    const batches = new Map()
    gatherMessage(batches, row, arrival)
    drawBatches(batches, lineWidth, true)
  }

  function cross(x, y) {
    c.moveTo(x - 3, y - 3)
    c.lineTo(x + 3, y + 3)
    c.moveTo(x + 3, y - 3)
    c.lineTo(x - 3, y + 3)
  }

  function arrowHead([x, y, endX, endY], lineWidth) {
    const angle = Math.atan2(endY - y, endX - x)
    const size = 3.5 + 2.5 * Math.min(lineWidth, 2)
    c.moveTo(endX, endY)
    c.lineTo(endX - size * Math.cos(angle - 0.4), endY - size * Math.sin(angle - 0.4))
    c.lineTo(endX - size * Math.cos(angle + 0.4), endY - size * Math.sin(angle + 0.4))
  }

  const isImportant = kind => kind === K.violated || kind === K.down || kind === K.started || kind === K.note || kind === K.state
  const isRoutine = kind => kind === K.sent || kind === K.received || kind === K.lost || kind === K.disk

  function drawEvents(from, to) {
    for (let row = from; row < to; row++) {
      if (!View.shown[row] || Story.stepAt.has(row)) continue
      drawEvent(row)
      if (isImportant(Run.kind[row]) ? to - from <= 500 : isRoutine(Run.kind[row]) && to - from <= 150) drawLabel(row)
    }
  }

  // Changes of a node stand above its line, messages and disk operations below it. Without room on the right of its
  // event, a label stands on the left.
  function drawLabel(row) {
    const lane = of[Run.place[row]]
    if (lane === null || lane.kind !== 'node') return
    const kind = Run.kind[row]
    const text = Run.label(row).replaceAll('__cluster_metadata-0/', '')
    const [x, y] = [px(row), lane.middle + (isImportant(kind) ? -13 : 17)]
    const rank = isRoutine(kind) ? RANK.message : kind === K.note || kind === K.state ? RANK.change + 0.5 : RANK.change
    const look = kind === K.violated ? { colour: colours.bad, size: 12, weight: 700 } : { colour: isImportant(kind) ? colours.text : colours.dim }
    Labels.add({ rank, text, back: colours.ground, spots: [{ x: x + 8, y }, { x: x - 8, y, side: 1 }], ...look })
  }

  function drawEvent(row) {
    const lane = of[Run.place[row]]
    if (lane === null) return
    const x = px(row)
    const y = lane.middle
    switch (Run.kind[row]) {
      case K.sent: case K.received: return square(x, y, 2, Lanes.messageColour(row))
      case K.lost: return dot(x, y, 3, colours.fault)
      case K.disk: return square(x, y + 9, 3, colours.disk)
      case K.tick: return square(x, y, 1, colours.dim)
      case K.note: return diamond(x, y, 4.5, colours.note)
      case K.state: return diamond(x, y, 3, colours.dim)
      case K.fault: return undefined
      case K.started: return triangle(x, y, -6, colours.note)
      case K.down: return triangle(x, y, 6, colours.fault)
      case K.violated: return star(x, y)
      default: return square(x, y, 1.5, colours.dim)
    }
  }

  function dot(x, y, size, colour) {
    c.fillStyle = colour
    c.beginPath()
    c.arc(x, y, size, 0, 7)
    c.fill()
  }

  function square(x, y, size, colour) {
    c.fillStyle = colour
    c.fillRect(x - size, y - size, size * 2, size * 2)
  }

  function diamond(x, y, size, colour) {
    c.fillStyle = colour
    c.beginPath()
    c.moveTo(x - size, y)
    c.lineTo(x, y - size)
    c.lineTo(x + size, y)
    c.lineTo(x, y + size)
    c.fill()
  }

  function star(x, y) {
    dot(x, y, 8, colours.bad)
    c.fillStyle = colours.ground
    c.fillRect(x - 1, y - 5, 2, 6)
    c.fillRect(x - 1, y + 3, 2, 2)
  }

  // The selected event, the chain of its causes, what it caused; and the violation, as a line through everything.
  function drawSelection() {
    for (const row of View.isFolded ? [] : Run.violations) {
      c.fillStyle = colours.bad
      c.fillRect(px(row) - 1, Lanes.AXIS, 2, Lanes.height())
    }
    if (Run.n === 0) return
    c.strokeStyle = colours.select
    if (View.isFolded) return ring(View.row, 12, 2)
    const chain = [View.row]
    while (chain.length < 200 && Run.cause[chain[chain.length - 1]] >= 0) chain.push(Run.cause[chain[chain.length - 1]])
    for (const row of chain) {
      if (Run.kind[row] === K.received && Run.cause[row] >= 0) drawMessage(Run.cause[row], 2.5, row)
    }
    for (const effect of Run.effects(View.row)) if (Run.kind[effect] === K.received) drawMessage(View.row, 2.5, effect)
    c.strokeStyle = colours.select
    for (const row of chain.slice(1)) if (!Run.isRoutineDisk(row)) ring(row, 6, 1.5)
    ring(View.row, Story.stepAt.has(View.row) ? 12 : 9, 2.5)
    c.fillStyle = colours.select
    const x = px(View.row)
    c.globalAlpha = 0.7
    c.fillRect(x - 0.5, Lanes.AXIS - 6, 1, Lanes.height())
    c.globalAlpha = 1
    triangle(x, Lanes.AXIS - 4, 5, colours.select)
  }

  function ring(row, size, lineWidth) {
    const step = Story.stepAt.get(row)
    const lane = of[step?.place ?? Run.place[row]]
    if (lane === null) return
    const y = Run.kind[row] === K.fault && step === undefined ? lane.top + 9 : lane.middle
    c.lineWidth = lineWidth
    c.beginPath()
    c.arc(px(row), y, size, 0, 7)
    c.stroke()
  }

  // The event that is meant by a point of the canvas: that of a bar, or the nearest of that lane; -1 if none is near.
  function eventAt(x, y) {
    const lane = Lanes.laneAt(y)
    if (lane === null || Steps.at(x, y) >= 0) return Steps.at(x, y)
    if (Order.at(x, y) >= 0) return Order.at(x, y)
    if (Bars.at(x, y) >= 0) return Bars.at(x, y)
    const near = View.rowAt(Lanes.fromX(x))
    const reach = 14 / Lanes.scale()
    let best = -1
    for (const direction of [-1, 1]) {
      for (let row = direction < 0 ? near - 1 : near; row >= 0 && row < Run.n; row += direction) {
        const distance = Math.abs(View.x(row) - Lanes.fromX(x))
        if (distance > reach) break
        if (Run.place[row] !== lane.place || !isDrawn(row)) continue
        const isBetter = best < 0 || distance < Math.abs(View.x(best) - Lanes.fromX(x)) || (View.x(best) === View.x(row) && isImportant(Run.kind[row]) && !isImportant(Run.kind[best]))
        if (isBetter) best = row
        if (distance > 0 && best >= 0 && direction > 0) break
      }
    }
    return best
  }

  return { draw, eventAt }
})()
