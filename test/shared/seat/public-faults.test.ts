import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { publicFaults } from '#shared/seat/visibility.ts'

describe('publicFaults', () => {
  test('withholds the faults by default only where students have to guess them', () => {
    expect(publicFaults([], missions['heartbeat']!, {})).toBeNull()
    expect(publicFaults([], missions['election']!, {})).toEqual([])
  })

  test('lets the instructor override that default, but not the secrecy of roles', () => {
    expect(publicFaults([], missions['heartbeat']!, { projectorHidesFaults: false })).toEqual([])
    expect(publicFaults([], missions['byzantine']!, { projectorHidesFaults: false })).toBeNull()
  })
})
