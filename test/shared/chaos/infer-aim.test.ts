import { describe, expect, test } from 'vitest'
import { inferAim } from '#shared/chaos/infer-aim.ts'
import type { AimContext } from '#shared/chaos/infer-aim.ts'
import { faultRegistry } from '#shared/faults/index.ts'

const ids = [...'ABCDE']
const LEADERLESS: AimContext = { ids, leader: undefined, holder: undefined, roles: undefined }
const C_LEADS = { ...LEADERLESS, leader: 'C' }
const LEASES = { ...LEADERLESS, holder: 'D', roles: { A: 'worker', B: 'lock', C: 'file', D: 'worker', E: 'worker' } }
const RETRIES = { ...LEADERLESS, roles: { A: 'till', B: 'bank', C: 'till', D: 'till', E: 'till' } }

/** Each field's nodes are written as letters, and its aim as words. */
function aimOf(type: string, letters: Record<string, string>, context: AimContext, earlier = {}): string {
  const params = Object.entries(letters).map(([name, nodes]) => [name, name === 'bridge' ? nodes : [...nodes]])
  const aimed = inferAim(faultRegistry[type]!, Object.fromEntries(params), context, new Map(Object.entries(earlier)))
  return Object.values(aimed).join(' > ')
}

describe('inferAim', () => {
  test.each([
    ['partition', { side: 'C' }, 'leader'],
    ['partition', { side: 'ABDE' }, 'leader'],
    ['partition', { side: 'CE' }, 'leaders-minority'],
    ['partition', { side: 'ABD' }, 'leaders-minority'],
    ['partition', { side: 'AB' }, 'leaders-majority'],
    ['partition', { side: 'A' }, 'any-other'],
    ['crash', { nodes: 'AB' }, 'half-of-others'],
    ['crash', { nodes: 'ABDE' }, 'others'],
    ['crash', { nodes: 'ABD' }, 'A,B,D'],
    ['link', { from: 'C', to: 'E' }, 'leader > any-other'],
    ['one-way', { from: 'E', to: 'C' }, 'any-other > leader'],
    ['one-way', { from: 'ABCDE', to: 'ABCDE' }, 'all > all'],
    ['one-way', { from: 'A', to: 'B' }, 'A > B'],
    ['bridge', { bridge: 'C', side: 'AB' }, 'leader > half-of-others'],
  ])('while C leads, reads a %s of %o as %s', (type, letters, aim) => expect(aimOf(type, letters, C_LEADS)).toBe(aim))

  test('keeps the letters while nobody leads', () => expect(aimOf('partition', { side: 'AE' }, LEADERLESS)).toBe('A,E'))

  test.each([
    ['pause', { nodes: 'D' }, 'holder', LEASES],
    ['link', { from: 'D', to: 'B' }, 'holder > lock', LEASES],
    ['one-way', { from: 'B', to: 'ACDE' }, 'bank > all', RETRIES],
    ['crash', { nodes: 'E' }, 'any-till', RETRIES],
  ])('reads a %s of %o as the roles %s', (type, letters, aim, context) =>
    expect(aimOf(type, letters, context)).toBe(aim),
  )

  test("refers to an earlier step's node, unless that node leads", () => {
    const earlier = { 's1.side': ['A'] }
    expect(aimOf('crash', { nodes: 'A' }, C_LEADS, earlier)).toBe('s1.side')
    expect(aimOf('crash', { nodes: 'A' }, { ...LEADERLESS, leader: 'A' }, earlier)).toBe('leader')
  })
})
