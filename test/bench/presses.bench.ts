// Measures whether each button and suggested preset makes its point. Five faultless scripted students, at 3 s a card,
// play Guided and Unguided by turns without planned faults. The press comes at about 40 s, and its promised effect is
// a test on the next 60 s. A placebo, a delay of 200 ms on all links, takes the same tests and should fail them.

import { ALL_LINKS } from '#shared/faults/common.ts'
import { DELAY_PARAMS, NETWORK_DURATION_MS, suggestedFaults } from '#shared/faults/suggested.ts'
import type { SuggestedFault } from '#shared/faults/suggested.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from './baseline.ts'
import { parsePlayCommand, percentOf, report } from './command.ts'
import { promises } from './presses/promises.ts'
import { playCalmRound } from './presses/rounds.ts'

const { command, missions, seeds } = parsePlayCommand('presses', 20)

const SHOWN_PERCENT_MIN = 80
const PLACEBO_PERCENT_MAX = 20

const PLACEBO: SuggestedFault = {
  id: 'placebo',
  type: 'latency',
  params: { ...ALL_LINKS, ...DELAY_PARAMS, extraMs: 200 },
  durationMs: NETWORK_DURATION_MS,
}

function measure(mission: Mission) {
  const rounds = seeds.map(seed => playCalmRound(mission, seed))
  const placebos = rounds.map(({ press }) => press(PLACEBO))
  return suggestedFaults(mission).map(fault => {
    const name = `${mission.id}, ${fault.id}`
    const { text, shows } = promises[mission.id]?.[fault.id] ?? fail(`${name} promises nothing`)
    return {
      name,
      text,
      shownPercent: percentOf(rounds.map(({ calm, aim, press }) => shows(press(fault), calm, aim(fault)))),
      placeboPercent: percentOf(rounds.map(({ calm, aim }, index) => shows(placebos[index]!, calm, aim(fault)))),
    }
  })
}

const results = missions.flatMap(measure)

report(command, {
  table: [['press', 'promise'], ...results.map(({ name, text }) => [name, text])],
  notes: [`${results.length} presses, each on the seeds ${seeds[0]} to ${seeds.at(-1)}.`],
  metrics: results.flatMap(({ name, shownPercent, placeboPercent }): Metric[] => [
    { name: `${name}: shown, %`, value: shownPercent, better: 'higher', goal: SHOWN_PERCENT_MIN },
    { name: `${name}: placebo, %`, value: placeboPercent, goal: PLACEBO_PERCENT_MAX },
  ]),
})
