'use strict'
// The link back to the page of a sweep. That page says in the address how many folders above this one it is, and which of its
// failures this is. The address gives only numbers, so it cannot make a link to any other place.

const Sweep = (() => {
  function build() {
    const [, depth, failure] = /^\?sweep=([1-9])&failure=(\d+)$/.exec(location.search) ?? []
    const link = /** @type {HTMLAnchorElement} */ (document.getElementById('sweep'))
    if (depth === undefined) return
    link.href = `${'../'.repeat(Number(depth))}index.html#way${failure}`
    link.hidden = false
  }

  return { build }
})()
