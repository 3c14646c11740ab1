import { schedule, emitGlobal } from './engine/context.ts'
import { createRng } from './engine/rng.ts'
import type { InvariantCheck, InvariantReporter } from './model/invariant.ts'
import type { Fact } from './model/facts.ts'
import type { FaultRegistry } from './model/fault.ts'
import type { MissionModel } from './model/mission-model.ts'
import type { World } from './model/world.ts'
import type { BoundFactHandler, Run, BoundInvariant } from './model/run.ts'
import { buildLinkTable } from './network/links.ts'
import { rescheduleTimers } from './node/timers.ts'
import { createEffects } from './node/effects.ts'
import { clusterInfoOf } from './create-world.ts'
import type { Roles } from './model/types.ts'

/**
 * The dependencies of a simulation. `sink` receives every fact. With `skipDigest`, `digest()` throws; it speeds up
 * large batches of forks that are not recorded.
 */
export interface SimulationDeps {
  mission: MissionModel
  faults: FaultRegistry
  sink?: (fact: Fact) => void
  /** Called just before the time advances, when the state of the current instant is final. */
  onInstantEnd?: (() => void) | undefined
  skipDigest?: true
}

/** Returns the roles stored in the world. They cannot be recomputed from the seed, which a fork may have changed. */
function storedRoles({ nodes }: World): { roles?: Roles } {
  const roles = nodes[0]?.self.roles
  return roles === undefined ? {} : { roles }
}

/** Builds a run from a world. Everything that it adds is derived from the world and holds no state of its own. */
export function assembleRun(deps: SimulationDeps, world: World): Run {
  const ids = world.nodes.map(node => node.self.id)
  const invariants = new Map<string, BoundInvariant>()
  const folds = new Map<string, BoundFactHandler[]>()
  const run: Run = {
    world,
    mission: deps.mission,
    faults: deps.faults,
    ids,
    seatById: new Map(ids.map((id, seat) => [id, seat])),
    sink: deps.sink ?? (() => {}),
    onInstantEnd: deps.onInstantEnd,
    computesDigest: deps.skipDigest !== true,
    folds,
    invariants,
    links: null,
    cluster: { ...clusterInfoOf(deps.mission, world), ...storedRoles(world) },
    timerAtMs: ids.map(() => Infinity),
    rules: ids.map(() => null),
    effects: [],
    nodeRngs: [],
    idPrefixes: ids.flatMap(() => ids.map(() => new Map())),
    clientRngs: [],
    snapshots: ids.map(() => ({ latest: null, isStale: true, openChanges: 0 })),
  }
  ids.forEach((_, seat) => run.effects.push(createEffects(run, seat)))
  reseed(run)
  for (const [id, invariant] of Object.entries(deps.mission.scoring.invariants)) {
    const checker = createChecker(run, id, invariant)
    invariants.set(id, { invariant, checker })
    // The invariant's fact handlers mutate this object in place, so a clone of the world includes its current state.
    const state = (world.invariants[id] ??= invariant.init(run.cluster, checker) as never)
    for (const [kind, fold] of Object.entries(invariant.folds))
      folds.set(kind, [...(folds.get(kind) ?? []), { fold: fold as BoundFactHandler['fold'], state, checker }])
  }
  ids.forEach((_, seat) => rescheduleTimers(run, seat))
  return run
}

/** Creates the interface through which an invariant reports violations, once per key, and schedules checks. */
function createChecker(run: Run, id: string, invariant: InvariantCheck): InvariantReporter {
  const { world } = run
  return {
    get nowMs() {
      return world.nowMs
    },
    reportViolation(key, witness, values) {
      const reportedKeys = (world.violations[id] ??= [])
      if (reportedKeys.includes(key)) return
      reportedKeys.push(key)
      emitGlobal(run, { kind: 'violated', invariant: id, key, severity: invariant.severity, values }, witness)
    },
    checkAt: (atMs, key) => schedule(run, Math.max(atMs, world.nowMs), { kind: 'check', invariant: id, key }),
  }
}

/** Rebuilds everything that depends on the world's seed: the random number generators and the link table. */
export function reseed(run: Run): void {
  const { world, ids } = run
  ids.forEach((id, seat) => {
    run.nodeRngs[seat] = createRng(world.seed, id)
  })
  world.clients.forEach((_, client) => {
    // The string `customer N` only seeds the random draws. Changing it would change every seeded run.
    run.clientRngs[client] = createRng(world.seed, `customer ${client}`)
  })
  run.links = buildLinkTable(world, run.faults, ids)
}
