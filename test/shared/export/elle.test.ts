import { describe, expect, test } from 'vitest'
import { exportFormats } from '#shared/export/index.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { historyErrors, transactionErrors } from './jepsen-validators.ts'
import { shop, shopWith, exportText, randomRound } from './shop.ts'

const election = missions['election'] as Mission
const all = { key: null }
const { elle } = exportFormats

describe('Elle export', () => {
  test('satisfies jepsen.history and rw-register for random rounds', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= 30; seed++) {
      const text = exportText(elle.write(randomRound(shop, seed), all))
      expect([...historyErrors(text, 3), ...transactionErrors(text)], `seed ${seed}`).toEqual([])
    }
  })

  const text = exportText(elle.write(randomRound(shop, 3, 60_000), all))
  test.each([
    ['is written twice', text.replace(/\[:w "(\w)" \d+\]/g, '[:w "$1" 4]')],
    ['completes', text.replace(/(:type :ok.*\[:w "\w") \d+/g, '$1 4')],
    ['a read that knows its answer', text.replace(/(:type :invoke.*\[:r "\w") nil/g, '$1 4')],
    ['a write of nil', text.replace(/\[:w "(\w)" \d+\]/, '[:w "$1" nil]')],
    ['the step', text.replaceAll('[:w ', '[:append ')],
    ['no transaction', text.replaceAll(':f :txn', ':f :write')],
  ])('the validator detects an injected error: %s', (error, corrupted) =>
    expect(transactionErrors(corrupted).join('\n')).toContain(error),
  )

  test('exports a read of the initial value as nil', () => {
    const mission = shopWith({
      init: 5,
      operation: (client, n) =>
        n % 2 === 1 ? { kind: 'look', key: 'x' } : { kind: 'swap', key: 'x', from: 5, to: client * 1_000 + n + 10 },
    })
    const round = randomRound(mission, 2)
    expect(round.facts.some(fact => fact.kind === 'replied' && (fact.reply as { value?: number }).value === 5)).toBe(
      true,
    )
    const exported = exportText(elle.write(round, all))
    expect(exported).toMatch(/:type :ok.*\[\[:r "x" nil\]\]/)
    expect(exported).toMatch(/:type :ok.*\[\[:r "x" nil\] \[:w "x" \d+\]\]/)
    expect(exported).not.toContain('[:r "x" 5]')
  })

  test('rejects rounds that Elle cannot check, naming the offending writes', () => {
    const refused = (round: Parameters<typeof elle.write>[0]): string => {
      const result = elle.write(round, all)
      return result.ok ? 'written' : result.error
    }
    expect(refused(randomRound(election, 1))).toBe(
      'The clients of election act on no object, so Elle has nothing to check.',
    )
    expect(refused(randomRound(shopWith({ operation: () => ({ kind: 'put', key: 'x', value: 4 }) }), 1))).toMatch(
      /^Elle tells writes apart by their values; c\d\/\d+ and c\d\/\d+ both write 4 to "x"\.$/,
    )
    expect(
      refused(randomRound(shopWith({ init: 4, operation: () => ({ kind: 'put', key: 'x', value: 4 }) }), 1)),
    ).toMatch(/^Elle assumes that no client writes the initial value of a register; c\d\/\d+ writes 4 to "x"\.$/)
  })
})
