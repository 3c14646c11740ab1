// Adds the array methods of ES2023 that Chrome 109 lacks (ECMA-262, "Change Array by copy"). Every page and worker
// imports this first. core-js has them too, but would add 3,800 files to the first install.

const methods = {
  toReversed(this: unknown[]): unknown[] {
    return [...this].reverse()
  },
  toSorted(this: unknown[], compare?: (a: unknown, b: unknown) => number): unknown[] {
    return [...this].sort(compare)
  },
  toSpliced(this: unknown[], ...args: [start: number, deleteCount: number, ...items: unknown[]]): unknown[] {
    const copy = [...this]
    copy.splice(...args)
    return copy
  },
  with(this: unknown[], index: number, value: unknown): unknown[] {
    const position = index < 0 ? index + this.length : index
    if (position < 0 || position >= this.length) throw new RangeError(`Invalid index: ${index}`)
    const copy = [...this]
    copy[position] = value
    return copy
  },
}

for (const [name, value] of Object.entries(methods))
  if (!(name in Array.prototype))
    Object.defineProperty(Array.prototype, name, { value, writable: true, configurable: true })
