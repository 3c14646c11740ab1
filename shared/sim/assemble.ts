import { emit, schedule } from './engine/context.ts'
import { createRng } from './engine/dice.ts'
import type { Invariant, Judge } from './model/claim.ts'
import type { Fact } from './model/facts.ts'
import type { FaultRegistry } from './model/fault.ts'
import type { Mission } from './model/scenario.ts'
import type { World } from './model/world.ts'
import type { Folding, Run, Seated } from './model/run.ts'
import { linkTable } from './network/links.ts'
import { rescheduleTimers } from './node/alarms.ts'
import { outOf } from './node/out.ts'
import { clusterOf } from './create.ts'
import type { Roles } from './model/types.ts'

/**
 * The dependencies of a simulation. `sink` receives every fact. With `skipDigest`, `digest()` throws; it speeds up
 * large batches of forks that are not recorded.
 */
export interface Parts {
  mission: Mission
  faults: FaultRegistry
  sink?: (fact: Fact) => void
  undigested?: true
}

/** Returns the roles stored in the world. They cannot be recomputed from the seed, which a fork may have changed. */
function castIn({ nodes }: World): { roles?: Roles } {
  const roles = nodes[0]?.self.roles
  return roles === undefined ? {} : { roles }
}

/** Builds a run from a world. Everything that it adds is derived from the world and holds no state of its own. */
export function assemble(parts: Parts, world: World): Run {
  const ids = world.nodes.map(node => node.self.id)
  const invariants = new Map<string, Seated>()
  const folds = new Map<string, Folding[]>()
  const run: Run = {
    world,
    mission: parts.mission,
    faults: parts.faults,
    ids,
    seatOf: new Map(ids.map((id, seat) => [id, seat])),
    sink: parts.sink ?? (() => {}),
    isDigested: parts.undigested !== true,
    folds,
    invariants,
    links: null,
    cluster: { ...clusterOf(parts.mission, world), ...castIn(world) },
    timerAtMs: ids.map(() => Infinity),
    rules: ids.map(() => null),
    outs: [],
    nodeRngs: [],
    openings: ids.flatMap(() => ids.map(() => new Map())),
    clientRngs: [],
  }
  ids.forEach((_, seat) => run.outs.push(outOf(run, seat)))
  reseed(run)
  for (const [id, invariant] of Object.entries(parts.mission.invariants)) {
    const judge = judgeOf(run, id, invariant)
    invariants.set(id, { id, invariant, judge })
    // Folds mutate this object in place, so a clone of the world includes the invariant's current state.
    const state = (world.invariants[id] ??= invariant.init(run.cluster, judge) as never)
    for (const [kind, fold] of Object.entries(invariant.folds))
      folds.set(kind, [...(folds.get(kind) ?? []), { fold: fold as Folding['fold'], state, judge }])
  }
  ids.forEach((_, seat) => rescheduleTimers(run, seat))
  return run
}

/** Creates the interface through which an invariant reports violations, once per key, and schedules checks. */
function judgeOf(run: Run, id: string, invariant: Invariant): Judge {
  const { world } = run
  return {
    get nowMs() {
      return world.nowMs
    },
    reportViolation(key, witness, values) {
      const known = (world.broken[id] ??= [])
      if (known.includes(key)) return
      known.push(key)
      emit(run, {
        n: 0,
        atMs: 0,
        kind: 'breached',
        node: null,
        claim: id,
        key,
        severity: invariant.severity,
        values,
        before: [],
        because: witness,
      })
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
    run.clientRngs[client] = createRng(world.seed, `customer ${client}`)
  })
  run.links = linkTable(world, run.faults, ids)
}
