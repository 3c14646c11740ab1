// Assembles what the simulation runs. A protocol that only puzzles use needs no more than this. `defineMission` adds
// the text and the screens with which students play one.

import type { ActionModel, MissionModel, ProtocolModel, RuleModel, SetupModel } from '../../sim/model/mission-model.ts'
import type { Level, MissionTypes, Self } from '../../sim/model/types.ts'
import { mapValues } from '../../util/map-values.ts'
import { DEFAULT_CLUSTER_SIZES, DEFAULT_LATENCY } from './defaults.ts'
import { messageOf, requestOf } from './protocol.ts'
import type { ActionDefinition, ActionDefinitions } from './protocol.ts'

type ById<T> = { readonly [id: string]: T }
type AnyAction = MissionTypes['action']

/** The parts of a model. `MissionModel` documents the members. */
export interface ModelDefinition<S extends MissionTypes> extends Omit<MissionModel<S>, 'setup' | 'protocol'> {
  setup: Omit<SetupModel<S>, 'nodes' | 'latency'> & Partial<SetupModel<S>>
  protocol: Omit<ProtocolModel<S>, 'actions' | 'levels'> & { actions: ActionDefinitions<S> }
}

/** Returns a model that the simulation can run. The rules of each help level follow from the rules' categories. */
export function defineModel<S extends MissionTypes>({
  setup,
  protocol,
  ...parts
}: ModelDefinition<S>): MissionModel<S> {
  // Each entry receives only actions of its kind. The compiler cannot follow that through a loop.
  const actions = mapValues(protocol.actions as ById<ActionDefinition<MissionTypes, never>>, createAction)
  return {
    ...parts,
    setup: { nodes: DEFAULT_CLUSTER_SIZES, latency: DEFAULT_LATENCY, ...setup },
    protocol: {
      ...protocol,
      actions: actions as unknown as ProtocolModel<S>['actions'],
      levels: rulesByLevel(protocol.rules),
    },
  }
}

/** Returns the ids of the rules that run automatically at each help level, in the order of `rules`. */
function rulesByLevel(rules: ById<Pick<RuleModel<MissionTypes>, 'category'>>): Record<Level, string[]> {
  const inCategories = (...categories: string[]): string[] =>
    Object.entries(rules).flatMap(([id, { category }]) => (categories.includes(category) ? [id] : []))
  return { L0: [], L1: inCategories('routine'), L2: inCategories('routine', 'handler'), L3: Object.keys(rules) }
}

/** The engine refers to a message or a request by its number, and a definition receives the object itself. */
function createAction({
  fields = {},
  refusal,
  extraFactFields,
  perform,
  ...action
}: ActionDefinition<MissionTypes, never>): ActionModel<MissionTypes, AnyAction> {
  const resolve = (self: Self, raw: AnyAction): never => resolveReferences(self, raw) as never
  return {
    ...action,
    fields,
    ...(refusal && { refusal: (self, raw) => refusal(self, resolve(self, raw)) }),
    ...(extraFactFields && {
      extraFactFields: (self, raw, decidedAtMs = self.clockMs) =>
        extraFactFields(self, resolve(self, raw), decidedAtMs),
    }),
    perform: (self, raw, out, decidedAtMs = self.clockMs) => perform(self, resolve(self, raw), out, decidedAtMs),
  }
}

function resolveReferences(self: Self, action: AnyAction): object {
  const { message, request } = action
  const resolved = message === undefined ? action : { ...action, message: messageOf(self, message) }
  return request === undefined ? resolved : { ...resolved, request: requestOf(self, request) }
}
