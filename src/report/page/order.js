'use strict'
// An order that explains a linearizable history. Each operation has a point between its call and its return at which it takes
// effect, and a state after it. The diagram joins the points, and the list beside it has the steps around the selected one.

const Order = (() => {
  const { element } = Finding
  const LISTED = 100
  // With more points in the window, none is drawn.
  const DRAWN_MAX = 600
  const NEVER_ANSWERED = 2
  const steps = Run.order.map(([index, state]) => ({ operation: Run.operations[index], state, share: 0 }))
  const stepAt = new Int32Array(steps.length > 0 ? Run.n : 0).fill(-1)
  // A point lies between two rows: after the calls of the steps up to it, and before its return and the next of these calls.
  const [after, before] = [new Int32Array(steps.length), new Int32Array(steps.length)]
  steps.forEach(({ operation: { invoke, end } }, index) => {
    after[index] = Math.max(invoke, after[index - 1] ?? 0)
    for (const row of [invoke, end]) if (row >= 0) stepAt[row] = index
  })
  for (let first = 0; first < steps.length;) {
    const next = Run.lowerBound(after, after[first] + 1)
    const group = steps.slice(first, next)
    const returns = group.map(({ operation }) => (operation.end < 0 || operation.ending === NEVER_ANSWERED ? Run.n : operation.end))
    before.fill(returns.reduce((one, other) => Math.min(one, other), after[next] ?? Run.n - 1), first, next)
    group.forEach((step, index) => { step.share = (index + 1) / (group.length + 1) })
    first = next
  }
  let listedFrom = -1

  const selected = () => stepAt[View.row] ?? -1
  const select = index => View.select(steps[Math.min(Math.max(index, 0), steps.length - 1)].operation.invoke)

  // Selects the next step in this direction.
  function walk(direction) {
    if (steps.length > 0) select(selected() < 0 ? Run.lowerBound(after, View.row) : selected() + direction)
  }

  // The points in the window, and one beyond each of its ends.
  function points() {
    const from = Math.max(Run.lowerBound(before, View.rowAt(View.from)) - 1, 0)
    const to = Math.min(Run.lowerBound(after, View.rowAt(View.to)) + 1, steps.length)
    return to - from > DRAWN_MAX ? [] : steps.slice(from, to).flatMap(({ operation, state, share }, offset) => {
      const [index, lane] = [from + offset, Lanes.of[operation.place]]
      const x = Lanes.toX(View.x(after[index]) * (1 - share) + View.x(before[index]) * share)
      return lane === null ? [] : [{ index, state, lane, x, y: Lanes.barTop(operation) + 14 }]
    })
  }

  /** @param {CanvasRenderingContext2D} c */
  function draw(c) {
    const [all, { colours }] = [points(), Lanes]
    c.strokeStyle = c.fillStyle = colours['note']
    c.lineWidth = 1.25
    c.beginPath()
    all.forEach(({ index, x, y }, place) => (all[place - 1]?.index === index - 1 ? c.lineTo(x, y) : c.moveTo(x, y)))
    c.stroke()
    for (const { index, state, lane, x, y } of all) {
      const isSelected = index === selected()
      c.beginPath()
      c.arc(x, y, isSelected ? 5 : 3.5, 0, 7)
      c.fill()
      const spots = [0.5, 0, 1].map(side => ({ x, y: lane.middle + 12, side }))
      const [rank, weight] = isSelected ? [Labels.RANK.caption, 700] : [Labels.RANK.change, 400]
      Labels.add({ rank, text: `${index + 1}. ${state}`, weight, colour: colours['note'], back: colours['ground'], spots })
    }
  }

  // The row of the step whose point is at this place of the canvas; -1 if there is none.
  function at(x, y) {
    const distance = point => Math.hypot(point.x - x, point.y - y)
    const [nearest] = points().filter(point => distance(point) <= 10).sort((a, b) => distance(a) - distance(b))
    return nearest === undefined ? -1 : steps[nearest.index].operation.invoke
  }

  // A further line about an event, if its operation is in the order.
  const words = row => ((stepAt[row] ?? -1) < 0 ? '' : `\nstep ${stepAt[row] + 1} of the order; after it: ${steps[stepAt[row]].state}`)

  function item(index) {
    const { operation, state } = steps[index]
    const [made, button, what] = [element('li'), element('button', 'step'), element('span', 'what')]
    const isOpen = operation.end < 0 || operation.ending === NEVER_ANSWERED
    what.append(element('b', '', `${Run.places[operation.place]} `), Run.texts[operation.text], isOpen ? ' (never answered)' : '')
    button.append(element('span', 'when', index + 1), what, element('span', 'state', state))
    button.addEventListener('click', () => select(index))
    made.append(button)
    return made
  }

  function more(index, count, where) {
    const made = element('li')
    made.append(Finding.jump(steps[index].operation.invoke, `${count.toLocaleString('en')} ${where} steps`))
    return made
  }

  // Lists the steps around the selected one, and marks it.
  function show() {
    const list = document.getElementById('turns')
    if (!list || steps.length === 0) return
    const index = selected()
    const from = index < 0 ? Math.max(listedFrom, 0) : index - (index % LISTED)
    const to = Math.min(from + LISTED, steps.length)
    if (from !== listedFrom) {
      const items = steps.slice(from, to).map((_, offset) => item(from + offset))
      list.replaceChildren(...(from > 0 ? [more(from - 1, from, 'earlier')] : []), ...items, ...(to < steps.length ? [more(to, steps.length - to, 'later')] : []))
      listedFrom = from
    }
    const buttons = list.querySelectorAll('button.step')
    buttons.forEach((button, offset) => button.classList.toggle('on', from + offset === index))
    const [box, frame] = [buttons[index - from]?.getBoundingClientRect(), list.getBoundingClientRect()]
    if (box && (box.top < frame.top || box.bottom > frame.bottom)) list.scrollTop += box.top - frame.top - frame.height / 2
  }

  function build() {
    const section = document.getElementById('linear')
    if (!section || steps.length === 0) return
    const left = Run.operations.length - steps.length
    if (left > 0) section.append(element('p', 'legend', `Operations that take no effect in this order: ${left.toLocaleString('en')}.`))
    section.hidden = false
    document.querySelector('main')?.classList.add('told', 'ordered')
  }

  return { steps, walk, draw, at, words, show, build }
})()
