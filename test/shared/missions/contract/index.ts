// The contracts that need rounds. Each mission's contract.test.ts declares all of them, so that one worker plays the
// mission's rounds once. The test files of this directory check what needs no shared round.

import { describe } from 'vitest'
import { tierOf } from '../../../helpers/missions.ts'
import { boardContract } from './board.contract.ts'
import { botsContract } from './bots.contract.ts'
import { coverageContract } from './coverage.contract.ts'
import { debriefContract } from './debrief.contract.ts'
import { heldFaultsContract } from './held-faults.contract.ts'
import { laneContract } from './lane.contract.ts'
import { misconceptionsContract } from './misconceptions.contract.ts'
import { mistakesContract } from './mistakes.contract.ts'
import { namesContract } from './names.contract.ts'
import { onlookerContract } from './onlooker.contract.ts'
import { playContract } from './play.contract.ts'
import { createRoundSet } from './round-set.ts'
import { missionOf } from './rounds.ts'
import { scoringContract } from './scoring.contract.ts'
import { stagesContract } from './stages.contract.ts'
import { storyContract } from './story.contract.ts'
import { truthContract } from './truth.contract.ts'

const CONTRACTS = {
  bots: botsContract,
  misconceptions: misconceptionsContract,
  coverage: coverageContract,
  stages: stagesContract,
  play: playContract,
  names: namesContract,
  onlooker: onlookerContract,
  board: boardContract,
  lane: laneContract,
  mistakes: mistakesContract,
  scoring: scoringContract,
  'held faults': heldFaultsContract,
  debrief: debriefContract,
  story: storyContract,
  truth: truthContract,
}

/** Declares the contract tests of a registered mission, in the tier that plays it. */
export function describeContract(id: string): void {
  const mission = missionOf(id)
  const rounds = createRoundSet(mission)
  for (const [name, declare] of Object.entries(CONTRACTS))
    describe(`${id}: ${name}`, tierOf(mission), () => {
      declare(mission, rounds)
    })
}
