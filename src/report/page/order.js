'use strict'
// The longest valid order: of a linearizable history, all of it, and otherwise that of one key up to its wrong answer. Each operation
// has a point between its call and its return at which it takes effect, and a state after it. The diagram joins the points, and the
// list beside it has the steps around the selected one. The wrong answer follows as a last step, with the state before it.

const Order = (() => {
  const { element } = Finding
  const LISTED = 100
  // With more points in the window, only the wrong answer is drawn.
  const DRAWN_MAX = 600
  // A state stands below all bars of its lane, unless that is so many pixels from its point.
  const LABEL_DISTANCE_MAX = 60
  const all = [...Run.order.map(([index, state]) => ({ index, state })), ...Run.stops.map(stop => ({ ...stop, isWrong: true }))]
    .map(step => ({ ...step, operation: Run.operations[step.index], share: 0 }))
  const byOperation = new Map(all.map(step => [step.index, step]))
  const accused = Run.conflicts.length === 0 ? -1 : Choice.keyOf(Bars.operationAt(Run.wrongRows[0])?.index ?? -1)
  let steps = all
  const stepAt = new Int32Array(all.length > 0 ? Run.n : 0)
  // A point lies between two rows: after the calls of the steps up to it, and before its return and the next of these calls.
  const [after, before] = [new Int32Array(all.length), new Int32Array(all.length)]
  let listedFrom = -1

  // The key whose order is drawn: the chosen one, or else the one that has the conflict. -1 stands for all keys.
  const drawnKey = () => (View.key < 0 && all.length > 0 ? accused : View.key)

  function arrange() {
    const key = drawnKey()
    steps = key < 0 ? all : all.filter(step => Choice.keyOf(step.index) === key)
    stepAt.fill(-1)
    for (const rows of [after, before]) rows.fill(Run.n)
    steps.forEach(({ operation: { invoke, end } }, index) => {
      after[index] = Math.max(invoke, after[index - 1] ?? 0)
      for (const row of [invoke, end]) if (row >= 0) stepAt[row] = index
    })
    for (let first = 0; first < steps.length;) {
      const next = Run.lowerBound(after, after[first] + 1, 0, steps.length)
      const group = steps.slice(first, next)
      const returns = group.map(({ operation }) => (Bars.isOpen(operation) ? Run.n : operation.end))
      before.fill(returns.reduce((one, other) => Math.min(one, other), Math.min(after[next] ?? Run.n, Run.n - 1)), first, next)
      group.forEach((step, index) => { step.share = (index + 1) / (group.length + 1) })
      first = next
    }
    listedFrom = -1
    describe(key)
  }

  const selected = () => stepAt[View.row] ?? -1
  const select = index => View.point(steps[Math.min(Math.max(index, 0), steps.length - 1)].operation.invoke)

  // Selects the next step in this direction.
  function walk(direction) {
    if (steps.length > 0) select(selected() < 0 ? Run.lowerBound(after, View.row) : selected() + direction)
  }

  // The points in the window, and one beyond each of its ends.
  function points() {
    const from = Math.max(Run.lowerBound(before, View.rowAt(View.from)) - 1, 0)
    const to = Math.min(Run.lowerBound(after, View.rowAt(View.to)) + 1, steps.length)
    const isDrawn = step => (View.isFolded ? Lanes.isOfStory(step.operation) : step.isWrong || to - from <= DRAWN_MAX)
    return steps.slice(from, to).flatMap((step, offset) => {
      const [index, lane] = [from + offset, Lanes.of[step.operation.place]]
      if (lane === null || !isDrawn(step)) return []
      const x = Lanes.toX(View.x(after[index]) * (1 - step.share) + View.x(before[index]) * step.share)
      return [{ ...step, index, lane, x, y: Lanes.barTop(step.operation) + Lanes.barPitch(step.operation) }]
    })
  }

  /** @param {CanvasRenderingContext2D} c */
  function draw(c) {
    const [shown, { colours }] = [points(), Lanes]
    shown.forEach(({ index, operation, state, isWrong, lane, x, y }, place) => {
      const [isSelected, previous, colour] = [index === selected(), shown[place - 1], colours[isWrong ? 'bad' : 'note']]
      c.strokeStyle = c.fillStyle = colour
      c.lineWidth = 1.25
      c.setLineDash(isWrong ? [4, 3] : [])
      c.beginPath()
      c.moveTo(x, y)
      if (previous?.index === index - 1) c.lineTo(previous.x, previous.y)
      c.stroke()
      c.beginPath()
      c.arc(x, y, isSelected ? 5 : 3.5, 0, 7)
      c.fill()
      // A label moves into the window only as long as it stays with its bar.
      const bar = isWrong || isSelected ? Bars.barOf(operation) : undefined
      const anchor = bar === undefined ? x : Math.min(Math.max(x, bar.begin), bar.end)
      const heights = [...(lane.middle - y < LABEL_DISTANCE_MAX ? [Math.max(lane.middle, y) + 12] : []), y + 12, y - 24]
      const spots = heights.flatMap(height => [0.5, 0, 1].map(side => ({ x: anchor, y: height, side, slides: bar !== undefined })))
      const [rank, weight] = isSelected || isWrong ? [Labels.RANK.caption, 700] : [Labels.RANK.change, 400]
      Labels.add({ rank, text: isWrong ? `✕ before it: ${state}` : `${index + 1}. ${state}`, weight, colour, back: colours['ground'], spots })
    })
    c.setLineDash([])
  }

  // The row of the step whose point is at this place of the canvas; -1 if there is none.
  function at(x, y) {
    const distance = point => Math.hypot(point.x - x, point.y - y)
    const [nearest] = points().filter(point => distance(point) <= 10).sort((a, b) => distance(a) - distance(b))
    return nearest === undefined ? -1 : steps[nearest.index].operation.invoke
  }

  // A further line about an event, if its operation is in the order of its key.
  function words(row) {
    const step = byOperation.get(Bars.operationAt(row)?.index)
    if (step === undefined) return ''
    if (step.isWrong) return `\nno order gets past this answer; before it: ${step.state}`
    return `\n${stepAt[row] < 0 ? '' : `step ${stepAt[row] + 1} of the order; `}after it: ${step.state}`
  }

  function item(index) {
    const { operation, state, isWrong } = steps[index]
    const [made, button, what] = [element('li'), element('button', isWrong ? 'step bad' : 'step'), element('span', 'what')]
    what.append(element('b', '', `${Run.places[operation.place]} `), Run.texts[operation.text], Bars.isOpen(operation) ? ' (never answered)' : '')
    button.append(element('span', 'when', isWrong ? '✕' : index + 1), what, element('span', 'state', isWrong ? 'cannot follow' : state))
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
    if (!list || all.length === 0) return
    const offered = selected() < 0 && steps.at(-1)?.isWrong ? steps.length - 1 : selected()
    States.offer(steps[offered], offered + 1)
    // Without a selection, a new list shows its wrong answer.
    const index = selected() < 0 && listedFrom < 0 && steps.at(-1)?.isWrong ? steps.length - 1 : selected()
    const from = index < 0 ? Math.max(listedFrom, 0) : index - (index % LISTED)
    const to = Math.min(from + LISTED, steps.length)
    if (from !== listedFrom) {
      const items = steps.slice(from, to).map((_, offset) => item(from + offset))
      list.replaceChildren(...(from > 0 ? [more(from - 1, from, 'earlier')] : []), ...items, ...(to < steps.length ? [more(to, steps.length - to, 'later')] : []))
      listedFrom = from
    }
    const buttons = list.querySelectorAll('button.step')
    buttons.forEach((button, offset) => button.classList.toggle('on', from + offset === selected()))
    const [box, frame] = [buttons[index - from]?.getBoundingClientRect(), list.getBoundingClientRect()]
    if (box && (box.top < frame.top || box.bottom > frame.bottom)) list.scrollTop += box.top - frame.top - frame.height / 2
  }

  /** @param {number} key */
  function describe(key) {
    const [heading, legend] = ['ordered', 'unordered'].map(id => /** @type {HTMLElement} */ (document.getElementById(id)))
    const [name, operations] = Run.keys.all[key] ?? ['', Run.operations]
    const of = key < 0 || Run.keys.all.length < 2 ? '' : ` (${name})`
    const [last, left] = [steps.at(-1), operations.length - steps.length]
    heading.textContent = `${last?.isWrong ? 'The longest valid order' : 'An order that explains every answer'}${of}`
    if (steps.length === 0) heading.textContent = `No order is drawn${of}`
    const count = steps.length > 0 && left > 0 ? `Operations that take no effect in this order: ${left.toLocaleString('en')}.` : ''
    legend.textContent = last?.isWrong ? last.sentence : count
  }

  function build() {
    const [section, chain] = ['linear', 'chain'].map(id => /** @type {HTMLElement} */ (document.getElementById(id)))
    arrange()
    section.hidden = all.length === 0
    if (section.hidden) return
    if (chain.hidden) document.querySelector('main')?.classList.add('told', 'ordered')
    else chain.append(section)
  }

  return { steps: () => steps, key: drawnKey, arrange, walk, draw, at, words, show, build }
})()
