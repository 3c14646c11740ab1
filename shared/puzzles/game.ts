// Derives the model that a puzzle runs from the real one. Only the setup differs: the protocol's code is the same.

import { missionRegistry } from '../missions/registry.ts'
import { nodeIds } from '../sim/create-world.ts'
import { fail } from '../sim/model/assert.ts'
import type { MisconceptionModel, MissionModel } from '../sim/model/mission-model.ts'
import type { MissionTypes, NodeId, Settings, Timings } from '../sim/model/types.ts'
import type { Puzzle, PuzzleSetup } from './puzzle.ts'

/** A puzzle that is ready to run. */
export interface Game {
  puzzle: Puzzle
  mission: MissionModel
  settings: Settings
  nodes: readonly NodeId[]
  /** The game of `puzzle.unfixed`. */
  unfixed: Game | undefined
}

/** Nothing that a puzzle shows is drawn at random, but a run needs a seed. */
export const PUZZLE_SEED = 1
/** Longer than any puzzle, so that no client gives up. */
const DEADLINE_MS = 120_000
/** The id of the misconception that combines a puzzle's changes to the rules. */
const FLAW = 'puzzle'

/** Returns null if the puzzle's nodes follow the mission's own rules. */
function combineFlaws({ setup }: Puzzle, { id, protocol }: MissionModel): MisconceptionModel<MissionTypes> | null {
  const held = setup.misconceptions.map(
    name => protocol.misconceptions[name] ?? fail(`${id} has no misconception ${name}`),
  )
  const patched = Object.entries(setup.replaces?.(protocol) ?? {})
  if (held.length + patched.length === 0) return null
  return {
    replaces: Object.fromEntries([...held.flatMap(({ replaces }) => Object.entries(replaces)), ...patched]),
    violates: held.flatMap(({ violates }) => violates),
    heldBy: 'all',
  }
}

function deriveModel(puzzle: Puzzle, base: MissionModel, flaw: MisconceptionModel<MissionTypes> | null): MissionModel {
  const { nodes, timings, roles, prepareNode, requests, invariant } = puzzle.setup
  const { setup, protocol, workload, faults, scoring } = base
  return {
    ...base,
    setup: {
      ...setup,
      nodes: { min: nodes, defaultCount: nodes, max: nodes },
      timings: level => ({ ...setup.timings(level), ...timings }) as Timings,
      // The player chooses the traitor, so no bot is one.
      ...(setup.secretRoles && { secretRoles: { ...setup.secretRoles, assign: () => ({}) } }),
      ...(roles && { assignRoles: () => roles }),
    },
    protocol: {
      ...protocol,
      misconceptions: flaw === null ? {} : { [FLAW]: flaw },
      onDelivery(self, from, message) {
        protocol.onDelivery(self, from, message)
        puzzle.setup.onDelivery?.(self, from, message)
      },
      initialState(node) {
        const state = protocol.initialState(node)
        prepareNode?.({ ...node, ...state }, node.restarted)
        return state
      },
    },
    workload: {
      ...workload,
      deadlineMs: puzzle.setup.clientTimeoutMs ?? DEADLINE_MS,
      clientCount: () => requests.length,
      script: ({ client, n }) => (n === 1 ? (requests[client] ?? null) : null),
    },
    faults: { ...faults, allowsClockFaults: true },
    // Other invariants can be violated by the prepared state alone, or without harm to a client.
    scoring: {
      invariants: Object.fromEntries(Object.entries(scoring.invariants).filter(([id]) => id === invariant)),
    },
  }
}

/** Returns the time that a message takes between two nodes of a puzzle. */
export function latencyBetween({ nodes, latenciesMs }: PuzzleSetup, from: NodeId, to: NodeId): number {
  const distance = Math.abs(nodeIds(nodes).indexOf(from) - nodeIds(nodes).indexOf(to))
  return latenciesMs[distance - 1] ?? fail(`the puzzle has no latency from ${from} to ${to}`)
}

/** Prepares a puzzle for running. `base` is its own model, or else the mission that it names. */
export function createGame(puzzle: Puzzle, base: MissionModel): Game {
  const { setup } = puzzle
  const nodes = nodeIds(setup.nodes)
  const flaw = combineFlaws(puzzle, base)
  const links = nodes.flatMap(from => nodes.filter(to => to !== from).map(to => [from, to] as const))
  const settings: Settings = {
    nodes: setup.nodes,
    level: 'L3',
    durationMs: setup.durationMs,
    latency: { shape: 'constant', ms: latencyBetween(setup, 'A', 'B') },
    linkLatenciesMs: Object.fromEntries(links.map(([from, to]) => [`${from}>${to}`, latencyBetween(setup, from, to)])),
    syncMs: 0,
    hasClients: true,
    clockOffsetsMs: nodes.map(() => 0),
    playedBy: nodes.map(() => 'bot'),
    beliefs: flaw === null ? {} : Object.fromEntries(nodes.map((_, seat) => [seat, FLAW])),
  }
  return {
    puzzle,
    mission: deriveModel(puzzle, base, flaw),
    settings,
    nodes,
    unfixed: puzzle.unfixed && createGame(puzzle.unfixed, base),
  }
}

/** Loads a puzzle's mission in the page's language. Rejects if its file does not arrive. */
export const loadGame = async (puzzle: Puzzle): Promise<Game> =>
  createGame(
    puzzle,
    puzzle.model ??
      (await (missionRegistry[puzzle.missionId] ?? fail(`there is no mission ${puzzle.missionId}`)).load()),
  )
