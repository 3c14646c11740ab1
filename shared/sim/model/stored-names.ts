// Simulation version 7 renamed fields of class records, plans and worksheets. These functions rewrite a value that was
// stored with the previous names, for the database migration and for files and browser storage. They change only the
// listed paths, never typed text. A value that already has the new names, or has an unexpected shape, is unchanged.
//
// The names are spelled out rather than taken from the current types, because a migration must not change later.

type Upgrade = (value: unknown) => unknown

const isObject = (value: unknown): value is { [key: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Renames keys of an object, and then upgrades the fields under their new names. Never overwrites a key. */
function object(renames: { [previous: string]: string }, fields: { [name: string]: Upgrade } = {}): Upgrade {
  const newNames = new Map(Object.entries(renames))
  const upgrades = new Map(Object.entries(fields))
  return value => {
    if (!isObject(value)) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, field]) => {
        const newName = newNames.get(key)
        const name = newName === undefined || Object.hasOwn(value, newName) ? key : newName
        const upgrade = upgrades.get(name)
        return [name, upgrade === undefined ? field : upgrade(field)]
      }),
    )
  }
}

const fields = (upgrades: { [name: string]: Upgrade }): Upgrade => object({}, upgrades)

function each(upgrade: Upgrade): Upgrade {
  return value => (Array.isArray(value) ? value.map(item => upgrade(item)) : value)
}

function replace(previous: string, next: string): Upgrade {
  return value => (value === previous ? next : value)
}

const withMissionId = object({ scenario: 'missionId' })
/** The cluster-wide parameters of `quorum-store` and `cap`. No other mission had any. */
const chosen = object({
  read: 'readQuorum',
  write: 'writeQuorum',
  refusedCosts: 'refusalPrice',
  markedCosts: 'markedBalancePrice',
})
const setup = object({ scenario: 'missionId', sameLuck: 'sameSeed' }, { chosen })
const violation = object({ claim: 'invariant' }, { kind: replace('breach', 'violation') })
const milestones = new Map<unknown, string>([
  ['logs-mended', 'logs-repaired'],
  ['own-term-on-majority', 'current-term-on-majority'],
])
const milestone = fields({ milestone: name => milestones.get(name) ?? name })
const condition: Upgrade = value => milestone(violation(value))

/** Upgrades the parsed JSON of a fault plan. */
export const upgradeFaultPlan = object({ scenario: 'missionId' }, { steps: each(fields({ when: condition })) })

const resultParts = new Map<unknown, string>([
  ['moment', 'cause'],
  ['clusters', 'chart'],
])
const resultSlide = fields({ part: name => resultParts.get(name) ?? name })
const without =
  (name: string): Upgrade =>
  value =>
    isObject(value) ? Object.fromEntries(Object.entries(value).filter(([key]) => key !== name)) : value
/** The cue `replay` used to ask the instructor to open another page. The story replaces it, and has no short form. */
const cue: Upgrade = value =>
  isObject(value) && value['kind'] === 'replay'
    ? fields({ late: replace('short', 'skip') })({ ...value, kind: 'result', part: 'story' })
    : resultSlide(value)
/** Steps used to name their built-in text in `script`. */
const lessonStep: Upgrade = value => fields({ cues: each(cue) })(without('script')(value))
/** Instructors used to choose whether clusters share a seed. */
const lessonMission: Upgrade = value => without('sameSeed')(setup(value))

/** Upgrades the parsed JSON of a lesson plan. */
export const upgradeLessonPlan = fields({ mission: lessonMission, steps: each(lessonStep) })

/** Upgrades the parsed JSON of a lesson's unsaved draft. */
export const upgradeLessonDraft = fields({ base: upgradeLessonPlan, plan: upgradeLessonPlan })

/** Upgrades the result slides and lesson plan of a class record, which changed later without a database migration. */
export const upgradeResultSlides = fields({
  shown: fields({ slide: slide => without('subject')(resultSlide(slide)) }),
  session: fields({ plan: upgradeLessonPlan }),
})

/** Upgrades the parsed JSON of a class record. */
export const upgradeClassRecord = object(
  { setUp: 'setup' },
  {
    setup,
    plan: upgradeFaultPlan,
    playing: object({ setUp: 'setup' }, { setup, plan: upgradeFaultPlan }),
    keys: object({ coHash: 'coInstructorHash', wallHash: 'projectorHash' }),
    seatings: each(fields({ turns: withMissionId })),
    shown: fields({ slide: withMissionId }),
    session: fields({ plan: upgradeLessonPlan }),
  },
)

const operation = object({ by: 'coordinator' })

const sheetUpgrades = new Map<unknown, Upgrade>(
  Object.entries({
    detector: fields({ given: object({ beatsAtMs: 'heartbeatTimesMs' }) }),
    explain: fields({ given: object({ cut: 'partition' }) }),
    'leader-map': fields({
      given: fields({
        moments: each(
          object({ claim: 'invariant', isCut: 'isPartitioned' }, { kind: replace('breached', 'violated') }),
        ),
      }),
      answers: fields({
        rows: each(
          object(
            { what: 'failureMode', sign: 'symptom', seenBy: 'observer' },
            { observer: replace('customer', 'client') },
          ),
        ),
      }),
    }),
    'partition-table': fields({
      given: fields({
        states: each(
          object(
            { read: 'readQuorum', write: 'writeQuorum', about: 'subject' },
            { subject: operation, other: operation },
          ),
        ),
      }),
      answers: fields({ rows: each(object({ mark: 'verdict', how: 'explanation' })) }),
    }),
    reflection: fields({
      given: object({ what: 'incident', was: 'nodeState', heard: 'lastHeard' }, { incident: violation }),
    }),
    stamps: fields({ given: object({ stampedAtMs: 'createdAtMs' }), answers: object({ stamps: 'timestamps' }) }),
    'time-budget': fields({ given: fields({ steps: each(fields({ packet: object({ letter: 'glyph' }) })) }) }),
  }),
)

/** Upgrades the parsed JSON of a worksheet: its prefill and its answers. */
export const upgradeSheetWork: Upgrade = value =>
  (isObject(value) ? sheetUpgrades.get(value['sheet'])?.(value) : undefined) ?? value
