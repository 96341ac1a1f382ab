'use strict'
// The choice of one key. The diagram fades the operations of the others, and draws the order of this one.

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
    menu.addEventListener('change', () => View.choose(Number(menu.value)))
  }

  return { keyOf, has, follow, show, build }
})()
