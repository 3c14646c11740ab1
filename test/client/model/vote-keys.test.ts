import { expect, test } from 'vitest'
import { OPTIONS_MAX } from '#shared/wire/question.ts'
import { voteKeysOf } from '#client/model/vote-keys.ts'

test.each([
  [['Yes', 'No'], '12'],
  [['B', 'A'], '12'],
  [['Node B wrote 501 too early', 'Nobody'], '12'],
  [['None', '1', '2', '3'], 'ABCD'],
  [['At least 2', 'All'], 'AB'],
  [['2 of the five replicas', 'All'], 'AB'],
  [['Node B', '2 nodes'], 'VW'],
])('the options %j have the keys %s', (options, keys) => {
  expect(voteKeysOf(options).join('')).toBe(keys)
})

test.each(['1', '1 A'])('the largest vote has a letter for every option like "%s"', option => {
  expect(voteKeysOf(Array.from({ length: OPTIONS_MAX }, () => option)).join('')).toHaveLength(OPTIONS_MAX)
})
