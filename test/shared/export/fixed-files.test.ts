// Other tools read the exports, so a change of their text must be deliberate. `vitest --update` rewrites the files.
import { expect, test } from 'vitest'
import { exportFormats } from '#shared/export/index.ts'
import { exportText, randomRound, shopWith } from './shop.ts'

/** There are only two values, so that a compare-and-set often succeeds. */
const shop = shopWith({
  operation(client, n) {
    const key = n % 2 === 0 ? 'x' : 'y'
    const value = (n >> 1) % 2
    if (client === 0) return { kind: 'put', key, value }
    return client === 1 ? { kind: 'swap', key, from: value, to: 1 - value } : { kind: 'look', key }
  },
})

test.each([
  ['jepsen', null, 'jepsen.edn'],
  ['jepsen', 'x', 'jepsen-key-x.edn'],
  ['json', null, 'history.txt'],
  ['shiviz', null, 'shiviz.txt'],
] as const)('the %s export with the key %s equals %s', async (format, key, file) => {
  const text = exportText(exportFormats[format].write(randomRound(shop, 3, 15_000), { key }))
  await expect(text).toMatchFileSnapshot(`./fixed-files/${file}`)
})
