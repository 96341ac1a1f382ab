'use strict'
// The choice of one key. The diagram fades the operations of the others, and draws the order of this one.
// A jump to an operation takes the choice along, and a choice in the menu takes the window along.

const Choice = (() => {
  // The menu has so many keys, the violated ones first. A click on a bar chooses any key.
  const LISTED_MAX = 1000
  /** @type {[string, number[]][]} */
  const keys = Run.keys.all
  const menu = /** @type {HTMLSelectElement} */ (document.getElementById('key'))
  const firstKeys = new Int32Array(Run.operations.length).fill(-1)
  keys.forEach(([, operations], key) => operations.forEach(index => { if (firstKeys[index] < 0) firstKeys[index] = key }))
  let chosen = { key: -1, operations: new Set() }

  /** @param {number} index */
  const keyOf = index => firstKeys[index] ?? -1

  // Whether an operation is on the chosen key. Without a choice, all are.
  /** @param {number} index */
  function has(index) {
    if (chosen.key !== View.key) chosen = { key: View.key, operations: new Set(keys[View.key]?.[1]) }
    return View.key < 0 || chosen.operations.has(index)
  }

  // Chooses the key of the operation at this row, or else none.
  /** @param {number} row */
  function follow(row) {
    const operation = Bars.operationAt(row)
    if (keys.length > 1 && (operation === undefined || View.key < 0 || !has(operation.index))) View.choose(keyOf(operation?.index ?? -1))
  }

  // The key that has all of these operations; -1 if there is none. An operation may have several keys.
  /** @param {number[]} indexes */
  function sharedKey(indexes) {
    const hasAll = (/** @type {number} */ key) => indexes.every(index => keys[key]?.[1].includes(index))
    return [View.key, keyOf(indexes[0])].find(hasAll) ?? [...keys.keys()].find(hasAll) ?? -1
  }

  // Changes the choice if the operation at this row would be faded, or would stand beside the order of another key. The whole
  // conflict of a wrong answer counts.
  /** @param {number} row */
  function agree(row) {
    const operation = Bars.operationAt(row)
    const current = Order.key()
    if (keys.length < 2 || operation === undefined || current < 0) return
    const key = sharedKey(Run.conflicts[Run.wrongRows.indexOf(row)] ?? [operation.index])
    if (key !== current) View.choose(key)
  }

  // Selects a row together with its key, and scrolls the page to it.
  /** @param {number} row */
  function point(row) {
    if (row < 0) return
    agree(row)
    View.point(row)
  }

  // The row of the wrong answer of a key; -1 if it has none.
  /** @param {number} key */
  function wrongRowOf(key) {
    const own = new Set(keys[key]?.[1])
    const conflict = Run.conflicts.findIndex(indexes => indexes.every(index => own.has(index)))
    if (conflict >= 0) return Run.wrongRows[conflict]
    const operation = Run.operations[Run.stops.find(({ index }) => own.has(index))?.index ?? -1]
    return operation === undefined ? -1 : Math.max(operation.end, operation.invoke)
  }

  // Chooses a key, and selects its wrong answer, or else its event that is nearest to the selected one.
  /** @param {number} key */
  function open(key) {
    View.choose(key)
    if (key < 0) return
    const rows = keys[key][1].flatMap(index => [Run.operations[index].invoke, Run.operations[index].end]).filter(row => row >= 0)
    const nearest = rows.reduce((one, other) => (Math.abs(other - View.row) < Math.abs(one - View.row) ? other : one), rows[0] ?? View.row)
    const wrong = wrongRowOf(key)
    View.point(wrong < 0 ? nearest : wrong)
  }

  /** @param {number} key */
  function verdictOf(key) {
    const isStopped = Run.stops.some((/** @type {{ index: number }} */ stop) => keyOf(stop.index) === key)
    return isStopped ? 'violated' : Run.operations[keys[key][1][0]].keyVerdict
  }

  /** @param {number} key */
  const option = key => new Option(verdictOf(key) === undefined ? keys[key][0] : `${keys[key][0]} (${verdictOf(key)})`, String(key))

  function show() {
    if (![...menu.options].some(({ value }) => value === String(View.key))) menu.append(option(View.key))
    menu.value = String(View.key)
  }

  function build() {
    const isViolated = (/** @type {number} */ key) => verdictOf(key) === 'violated'
    const listed = [...keys.keys()].filter(isViolated).concat([...keys.keys()].filter(key => !isViolated(key)))
    menu.append(new Option('all keys', '-1'), ...listed.slice(0, LISTED_MAX).map(option))
    menu.hidden = keys.length < 2
    menu.addEventListener('change', () => open(Number(menu.value)))
  }

  return { keyOf, has, follow, agree, point, wrongRowOf, open, show, build }
})()
