import { expect, test } from 'vitest'
import { reproductionCommand, summarizeSimRequest } from '#server/cli/sim-request.ts'
import { parseSimRequest } from './parse-sim-request.ts'
import { netsplit } from './run.ts'

test('the summary and the command that repeats a round name the switches that are on', () => {
  const request = parseSimRequest(['--mission', 'replicated-log', '--check-quorum'])
  expect(summarizeSimRequest(request)).toMatch(/level L2, CheckQuorum$/)
  expect(reproductionCommand(request, 1)).toMatch(/--level L2 --check-quorum$/)
})

test('a round without switches has no parameters, as in 3.0', () => {
  expect(parseSimRequest(['--mission', 'replicated-log']).plan).not.toHaveProperty('parameters')
})

test.each(['--pre-vote', '--check-quorum'])('%s is refused for another mission', async flag => {
  const err = expect.stringContaining(`${flag} needs --mission replicated-log: election has no such switch.`)
  expect(await netsplit(['sim', flag])).toMatchObject({ status: 2, err })
})
