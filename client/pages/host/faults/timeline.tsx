import { useRef, useState } from 'preact/hooks'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlanCondition, PlanStep } from '#shared/sim/model/plan.ts'
import { Button, CopyLink, FilePick, Sheet, Timeline } from '../../../components/index.ts'
import type { BandEdit } from '../../../components/timeline/timeline-band.tsx'
import type { TimelineBand } from '../../../components/index.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { summarizeParams } from '../../../model/faults/form.ts'
import { lengthMs, scriptOf } from '../../../model/faults/plan-script.ts'
import { faultName } from '../../../model/faults/groups.ts'
import { texts } from '../../../texts/host.ts'
import { describePlanError } from '../../../localized/plan-errors.ts'
import { everywhere, faults } from './fault-commands.ts'
import { download, loaded, planChecks, readFile } from './plans.ts'
import { followFacts, followTime } from '../state/session.ts'
import type { Session } from '../state/session.ts'
import { texts as common } from '../../../texts/common.ts'
import { ownAddress } from '../../../link/api/origins.ts'
import { planFragment } from '../../../link/storage/plan-link.ts'
import { PlanBar } from './plan-bar.tsx'
import { canUndo, chosenStep, comingIn, moveStep, removeStep } from './plan-draft.ts'
import { formatClock, formatSeconds, formatDuration } from '#shared/i18n/format.ts'

/** Returns the spacing of the axis ticks: one minute, or ten in a long round. */
const tickEveryMs = (durationMs: number): number => (durationMs > 1_200_000 ? 600_000 : 60_000)
/** Window height up to which only one row of bands fits. */
const lowPx = 690
const ROWS_MAX = 3
/** Maximum number of bands for faults that have started. Older ones are in the replay. */
const BANDS_MAX = 24
const VIOLATIONS_MAX = 40

interface ScriptProps {
  session: Session
  lobby: LobbyView
  cluster: ClusterSeen
}

/**
 * Shows the past and planned faults of the selected cluster on a timeline, with controls to save, share, load and run a
 * plan.
 */
export function Script({ session, lobby, cluster }: ScriptProps) {
  followTime(session)
  followFacts(session)
  const nowMs = cluster.clock.at(performance.now())
  const { plans } = cluster
  const file = loaded.value
  const mission = session.mission()
  const place = useRef<HTMLElement>(null)
  const [link, setLink] = useState<string | null>(null)
  const scriptNow = (): FaultPlan =>
    scriptOf(
      texts.plans.savedTitle(lobby.title, lobby.round, cluster.name),
      lobby.missionId,
      cluster.above.faults,
      plans,
      nowMs,
      lobby.durationMs,
    )
  const save = async (): Promise<void> => {
    const plan = scriptNow()
    if (plan.steps.length === 0) {
      loaded.value = { plan: null, error: texts.plans.nothing }
      return
    }
    const wrong = (await planChecks()).validatePlan(plan)
    if (wrong === null) download(plan)
    else loaded.value = { plan: null, error: describePlanError(wrong) }
  }
  const load = async (chosen: File): Promise<void> => {
    loaded.value = await readFile(chosen, { ...(mission === null ? {} : { mission }), nodes: cluster.nodes.length })
  }
  const run = async (): Promise<void> => {
    if (
      file?.plan &&
      (await session.command({ kind: 'run-plan', cluster: everywhere.value ? null : cluster.cluster, plan: file.plan }))
    )
      loaded.value = null
  }
  const share = async (): Promise<void> => {
    const plan = file?.plan ?? scriptNow()
    const fragment = plan.steps.length === 0 ? null : await planFragment(plan)
    if (fragment === null) {
      loaded.value = { plan: null, error: plan.steps.length === 0 ? texts.plans.nothing : texts.plans.tooLong }
      return
    }
    setLink(`${ownAddress()}/host${fragment}`)
  }
  const low = innerHeight <= lowPx
  const everyMs = tickEveryMs(lobby.durationMs)
  const coming = comingIn(cluster, lobby.durationMs)
  const editing = chosenStep.value !== null || canUndo(cluster)
  // Focus the band at this index, else the previous band, else any remaining button, so that the focus is never lost.
  const focusStep = (at: number): void => {
    setTimeout(
      () =>
        [`[data-band="to come ${at}"]`, `[data-band="to come ${at - 1}"]`, '.plan-bar button', 'button']
          .reduce<HTMLElement | null>(
            (found, next) => found ?? place.current?.querySelector<HTMLElement>(next) ?? null,
            null,
          )
          ?.focus(),
      0,
    )
  }
  const editOf = (at: number): BandEdit => ({
    chosen: chosenStep.value === at,
    choose: () => {
      chosenStep.value = chosenStep.value === at ? null : at
    },
    move: byMs => {
      const next = moveStep(session, lobby, cluster, at, byMs)
      chosenStep.value = next
      focusStep(next)
    },
    remove: () => {
      removeStep(session, lobby, cluster, at)
      focusStep(at)
    },
  })
  return (
    <section class="script" aria-label={texts.plans.script} ref={place}>
      <div class="script-tools">
        <Button icon="save" label={texts.plans.saveLong} onClick={() => void save()}>
          {texts.plans.save}
        </Button>
        <FilePick
          label={texts.plans.load}
          kind="button"
          icon="open"
          accept=".json,application/json"
          onFile={chosen => {
            void load(chosen)
          }}
        />
        <Button
          icon="share"
          label={texts.plans.linkLong}
          onClick={() => {
            void share()
          }}
        >
          {texts.plans.link}
        </Button>
        <Button
          icon="flag"
          label={texts.plans.markLong}
          onClick={() => {
            void session.command({ kind: 'bookmark' })
          }}
        >
          {low ? '' : texts.plans.mark}
        </Button>
      </div>
      {file !== null ? (
        <div class="script-loaded" role={file.error === null ? 'status' : 'alert'}>
          <p title={file.error ?? undefined}>
            {file.plan === null ? (
              file.error
            ) : (
              <>
                <b>{file.plan.title}</b>{' '}
                {texts.plans.length(file.plan.steps.length, formatDuration(lengthMs(file.plan)))}
              </>
            )}
          </p>
          {file.plan !== null && (
            <Button
              icon="play"
              onClick={() => {
                void run()
              }}
            >
              {texts.plans.run}
            </Button>
          )}
          <Button
            kind="quiet"
            icon="cross"
            label={file.plan === null ? common.close : texts.plans.putAway}
            onClick={() => {
              loaded.value = null
            }}
          >
            {''}
          </Button>
        </div>
      ) : (
        editing && (
          <PlanBar session={session} lobby={lobby} cluster={cluster} nameOf={shortName} focusStep={focusStep} />
        )
      )}
      <Timeline
        label={texts.plans.faultsOf(cluster.name)}
        durationMs={lobby.durationMs}
        rowsMax={low ? 1 : ROWS_MAX - (file === null && !editing ? 0 : 1)}
        cursorMs={nowMs}
        bands={[
          ...ranBands(cluster, nowMs, lobby.durationMs),
          ...coming.flatMap(({ step, atMs }, at) => bandOf(step, `to come ${at}`, atMs, lobby.durationMs, editOf(at))),
          ...(file?.plan?.steps ?? []).flatMap((step, at) =>
            bandOf(step, `loaded ${at}`, nowMs + step.atMs, lobby.durationMs),
          ),
        ]}
        violations={cluster.above.violations.slice(-VIOLATIONS_MAX).map(one => ({
          key: `${one.n}`,
          atMs: one.atMs,
          label: texts.plans.broke(one.invariant, formatClock(one.atMs)),
        }))}
        marks={cluster.marks.map((atMs, at) => ({
          key: `mark ${at}`,
          atMs,
          label: texts.plans.marked(formatClock(atMs)),
          icon: 'flag',
        }))}
        ticks={Array.from({ length: Math.floor(lobby.durationMs / everyMs) + 1 }, (_, n) => ({
          atMs: n * everyMs,
          label: `${(n * everyMs) / 60_000}:00`,
        })).slice(1, -1)}
      />
      {link !== null && (
        <Sheet title={texts.plans.linkLong} closeLabel={common.close} onClose={() => setLink(null)}>
          <CopyLink label={texts.plans.linkDescription} url={link} />
        </Sheet>
      )}
    </section>
  )
}

const shortName = (type: string): string => faultName(type) ?? faults[type]?.title ?? type

/** Returns the bands of faults that have started, each up to its actual or planned end. */
function ranBands(cluster: ClusterSeen, nowMs: number, endMs: number): TimelineBand[] {
  return cluster.above.faults
    .slice(-BANDS_MAX)
    .filter(fault => fault.startedMs <= nowMs)
    .map((fault): TimelineBand => {
      const type = faults[fault.type]
      return {
        key: `${fault.fact}`,
        label: [shortName(fault.type), type === undefined ? '' : summarizeParams(type, fault.params, cluster.nodes)]
          .join(' ')
          .trim(),
        fromMs: fault.startedMs,
        toMs: Math.min(endMs, fault.endedMs ?? fault.endsAtMs ?? endMs),
        kind: 'ran',
      }
    })
}

/** Describes the condition that a planned step waits for. */
export function waitsFor(when: PlanCondition): string {
  const { waits } = texts.plans
  switch (when.kind) {
    case 'leader':
      return waits.leader(formatSeconds(when.forMs))
    case 'no-leader':
      return waits.noLeader(formatSeconds(when.forMs))
    case 'holder-at-work':
      return waits.holderAtWork
    case 'after':
      return waits.after(formatSeconds(when.ms), when.fault)
    case 'reached':
      return waits.reached(when.milestone)
    case 'breach':
      return waits.violation(when.claim)
  }
}

/** Returns the band of a step that has not started, labelled with its condition if it has one. */
function bandOf(step: PlanStep, key: string, fromMs: number, endMs: number, edit?: BandEdit): TimelineBand[] {
  if (fromMs >= endMs) return []
  const changed = edit === undefined ? {} : { edit }
  const waits = step.when === undefined ? '' : `, ${waitsFor(step.when)}`
  if (step.do === 'halt')
    return [
      {
        key,
        label: texts.plans.halt + waits,
        fromMs,
        toMs: Math.min(endMs, fromMs + 1_000),
        kind: 'planned',
        ...changed,
      },
    ]
  return [
    {
      key,
      label: shortName(step.type) + waits,
      fromMs,
      toMs: Math.min(endMs, step.durationMs === null ? endMs : fromMs + step.durationMs),
      kind: 'planned',
      ...changed,
    },
  ]
}
