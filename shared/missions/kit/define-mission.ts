// Assembles a mission from its parts and the text of one language. The parts contain no sentences, so a run, its facts
// and its recording are the same in every language. See docs/contributors/writing-a-mission.md.

import type { Translation } from '../../i18n/catalogue.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Field } from '../../sim/model/fields.ts'
import type { InvariantCheck, InvariantText } from '../../sim/model/invariant.ts'
import type { ActionSpec, Mission, MissionRefusalFormatters, Rule, Workload } from '../../sim/model/mission.ts'
import type { InboxMessage, Level, MissionTypes, PendingRequest, Self } from '../../sim/model/types.ts'
import type { Lesson, TimedText } from '../../sim/model/view/screen.ts'
import type { MetricDefinition } from './checks.ts'
import { DEFAULT_LATENCY, defaultSpeed } from './defaults.ts'
import { isMessage, messageOf, requestOf } from './protocol.ts'
import type { ActionDefinition, Actions, MisconceptionDefinition, RuleDefinition } from './protocol.ts'
import type { Button, Buttons, FieldText } from './view.ts'

type ById<T> = { readonly [id: string]: T }

/** The text that every mission has. The tables use the ids of the rules, misconceptions, invariants and metrics. */
export interface MissionText<S extends MissionTypes> {
  title: string
  lesson: Lesson
  refusals: MissionRefusalFormatters<S['refusal']>
  rules: ById<TimedText>
  /** Each misconception, phrased as a student who holds it would state it. */
  misconceptions: ById<string>
  invariants: ById<InvariantText>
  /** The title of each metric. */
  metrics: ById<string>
}

/** The type of a mission's text in any language, derived from its English text `T`. */
export type TranslatedText<T> = Omit<Translation<T>, 'lesson'> & { readonly lesson: Lesson }

/** A mission's algorithm, without text. */
export interface ProtocolDefinition<S extends MissionTypes> extends Pick<
  Mission<S>,
  'initialState' | 'immutableLists' | 'messages' | 'corrupt' | 'onDelivery' | 'timers' | 'allows'
> {
  actions: Actions<S>
  rules: ById<RuleDefinition<S>>
  misconceptions: ById<MisconceptionDefinition<S>>
}

/** What a mission shows on the screens during a round. */
export interface ViewDefinition<S extends MissionTypes> extends Pick<
  Mission<S>,
  | 'timerNames'
  | 'drawing'
  | 'chart'
  | 'describeMessage'
  | 'describeRequest'
  | 'describeReply'
  | 'describeOperation'
  | 'badge'
> {
  student: Mission<S>['view']
  describeFact?(fact: Fact<S>, violation?: FactOf<'breached'>): string | null
}

export type DebriefDefinition<S extends MissionTypes> = Pick<Mission<S>, 'bets' | 'counterfactual' | 'botLog'> & {
  reviewer: NonNullable<Mission<S>['debrief']>
}

export type WorkloadDefinition<S extends MissionTypes> = Workload<S> &
  Pick<Mission<S>, 'dependencies' | 'outcome' | 'history'>

/** The parts of a mission. `Mission` documents the members. */
export interface MissionDefinition<S extends MissionTypes> {
  id: string
  version: number
  setup: Pick<
    Mission<S>,
    | 'nodes'
    | 'timings'
    | 'parTimings'
    | 'assignRoles'
    | 'positions'
    | 'defaultLevel'
    | 'practiceSeat'
    | 'parameters'
    | 'isSafeWith'
  > &
    Partial<Pick<Mission<S>, 'speed' | 'latency'>>
  protocol: ProtocolDefinition<S>
  workload: WorkloadDefinition<S>
  faults: Pick<Mission<S>, 'allowsClockFaults' | 'leaderTracker' | 'lockTracker'> & {
    plan: Mission<S>['faultPlan']
    randomLimits: Mission<S>['randomFaultLimits']
  }
  scoring: Pick<Mission<S>, 'pay' | 'replicationProgress'> & {
    invariants: ById<InvariantCheck>
    metrics: ById<MetricDefinition>
  }
  buttons: Buttons<S>
  view: ViewDefinition<S>
  debrief: DebriefDefinition<S>
}

/** Returns the mission in the language of `text`. Throws if an entry of `text` or a field's label is missing. */
export function defineMission<S extends MissionTypes>(
  text: MissionText<S>,
  definition: MissionDefinition<S>,
): Mission<S> {
  const { id, version, setup, protocol, workload, faults, scoring, buttons, view, debrief } = definition
  const textOf = <T>(table: ById<T>, key: string): T => table[key] ?? fail(`mission ${id} has no text for "${key}"`)
  const { plan, randomLimits, ...trackers } = faults
  const { student, ...views } = view
  const { reviewer, ...extras } = debrief
  return {
    id,
    version,
    title: text.title,
    lesson: text.lesson,
    speed: defaultSpeed,
    latency: DEFAULT_LATENCY,
    ...setup,
    ...protocol,
    actions: createActions(protocol.actions, buttons),
    refusals: text.refusals,
    rules: mapValues(protocol.rules, (rule, key) => ({ ...rule, sentence: textOf(text.rules, key) })),
    levels: rulesByLevel(protocol.rules),
    misconceptions: mapValues(protocol.misconceptions, (misconception, key) => {
      const statement = textOf(text.misconceptions, key)
      const replaces = mapValues(misconception.replaces, (rule, ruleId) =>
        rule === null ? null : { ...rule, sentence: text.rules[ruleId] ?? statement },
      )
      return { ...misconception, statement, replaces }
    }),
    workload,
    ...(workload.dependencies && { dependencies: workload.dependencies }),
    ...(workload.outcome && { outcome: workload.outcome }),
    ...(workload.history && { history: workload.history }),
    ...trackers,
    faultPlan: plan,
    randomFaultLimits: randomLimits,
    ...scoring,
    invariants: mapValues(scoring.invariants, (check, key) => {
      const { statement, prevention, sentence } = textOf(text.invariants, key)
      return { ...check, statement, prevention, sentence }
    }),
    metrics: mapValues(scoring.metrics, (metric, key) => ({ ...metric, title: textOf(text.metrics, key) })),
    view: student,
    ...views,
    debrief: reviewer,
    ...extras,
  }
}

const mapValues = <T, R>(table: ById<T>, map: (value: T, key: string) => R): ById<R> =>
  Object.fromEntries(Object.entries(table).map(([key, value]) => [key, map(value, key)]))

/** Returns the ids of the rules that run automatically at each help level, in the order of `rules`. */
export function rulesByLevel(rules: ById<Pick<Rule<MissionTypes>, 'category'>>): Record<Level, string[]> {
  const inCategories = (...categories: string[]): string[] =>
    Object.entries(rules).flatMap(([id, { category }]) => (categories.includes(category) ? [id] : []))
  return { L0: [], L1: inCategories('routine'), L2: inCategories('routine', 'handler'), L3: Object.keys(rules) }
}

type AnyAction = MissionTypes['action']
type AnySubject = InboxMessage | PendingRequest | null

/** Combines each action with its button, in the order of the buttons. */
function createActions<S extends MissionTypes>(actions: Actions<S>, buttons: Buttons<S>): Mission<S>['actions'] {
  // Both tables have one entry per kind, and each entry receives only actions of its kind. The compiler cannot follow
  // that through a loop.
  const definitions = actions as ById<ActionDefinition<MissionTypes, never>>
  return mapValues(buttons as ById<Button<MissionTypes, never>>, (button, kind) =>
    createAction(kind, definitions[kind] ?? fail(`there is no action "${kind}"`), button),
  ) as unknown as Mission<S>['actions']
}

function createAction(
  kind: string,
  { fields = {}, refusal, extraFactFields, perform, ...action }: ActionDefinition<MissionTypes, never>,
  { label, fields: fieldText, isOffered, consequence, autofill, warning, ...button }: Button<MissionTypes, never>,
): ActionSpec<MissionTypes, AnyAction> {
  const messageKinds = fields['letter']?.type === 'letter' ? fields['letter'].kinds : null
  const takesRequest = 'request' in fields
  const respondsTo = (subject: AnySubject): boolean =>
    messageKinds === null
      ? !takesRequest || (subject !== null && !isMessage(subject))
      : isMessage(subject) && (messageKinds.length === 0 || messageKinds.includes(subject.body.kind))
  const resolve = (self: Self, raw: AnyAction): never => resolveReferences(self, raw) as never
  return {
    ...action,
    ...button,
    fields: mapValues(fields, (field, name) => withText(field, fieldText?.[name], `${kind}.${name}`)),
    label: typeof label === 'string' ? () => label : label,
    isOffered: (self, subject) =>
      respondsTo(subject) &&
      (isOffered?.(self, subject as never) ?? (messageKinds === null || (isMessage(subject) && !subject.handled))),
    ...(consequence && {
      consequence: (self, subject, to) => (respondsTo(subject) ? consequence(self, subject as never, to ?? null) : ''),
    }),
    ...(autofill && { autofill: (self, subject) => (respondsTo(subject) ? autofill(self, subject as never) : {}) }),
    ...(warning && { warning: (self, raw) => warning(self, resolve(self, raw)) }),
    ...(refusal && { refusal: (self, raw) => refusal(self, resolve(self, raw)) }),
    ...(extraFactFields && { extraFactFields: (self, raw) => extraFactFields(self, resolve(self, raw)) }),
    perform: (self, raw, out) => perform(self, resolve(self, raw), out),
  }
}

function resolveReferences(self: Self, action: AnyAction): object {
  const { letter, request } = action
  const resolved = letter === undefined ? action : { ...action, message: messageOf(self, letter) }
  return request === undefined ? resolved : { ...resolved, request: requestOf(self, request) }
}

const withText = (field: Field, text: FieldText | undefined, name: string): Field =>
  'label' in field ? { ...field, ...(text ?? fail(`the button has no label for the field ${name}`)) } : field
