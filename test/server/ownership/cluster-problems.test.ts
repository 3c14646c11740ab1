import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { logger } from '#server/infra/logger.ts'
import { ClusterProblems } from '#server/ownership/cluster-problems.ts'

const RESOLVED = 'Redis works again.'

describe('ClusterProblems', () => {
  test.each([
    ['a lasting problem once', 'aaaa', 1, ['a']],
    ['the end of a problem after three clean checks', 'a----', 1, ['a', RESOLVED]],
    ['a problem that comes and goes once', 'a--a--a', 1, ['a']],
    ['each cause of a problem once', 'abab', 1, ['a', 'b']],
    ['a problem again after its end', 'a---a', 1, ['a', RESOLVED, 'a']],
    ['nothing about a problem that too few checks in a row find', 'aa-aa---', 3, []],
  ])('logs %s', (_title, checks, checksMin, expected) => {
    const logged: string[] = []
    onTestFinished(() => void vi.restoreAllMocks())
    for (const level of ['warn', 'error'] as const)
      vi.spyOn(logger, level).mockImplementation((_fields, sentence) => void logged.push(sentence))
    const problems = new ClusterProblems()
    for (const result of checks) problems.record('redis', result === '-' ? null : result, checksMin)
    expect(logged).toEqual(expected)
  })
})
