import { useEffect, useState } from 'preact/hooks'
import type { Fault } from '#shared/sim/model/fault.ts'
import { Button, Icon } from '../../../components/index.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { asksWhoLeads, durationFor, durationsOf, presetsFor, lastsText } from '../../../model/faults/form.ts'
import type { FormValues } from '../../../model/faults/form.ts'
import { previewOf, refusalOf, touchedBy } from '../../../model/faults/preview.ts'
import type { Preview } from '../../../model/faults/preview.ts'
import { faultIcon } from '../../../components/fault-icons.ts'
import { texts } from '../../../texts/cockpit.ts'
import {
  aim,
  durationOf,
  everywhere,
  fillIn,
  formOf,
  resolvedFor,
  setDuration,
  startFaultWithSelectors,
} from './fault-commands.ts'
import { FormField } from '../../../components/fault-fields.tsx'
import { followTime } from '../state/session.ts'
import type { Session } from '../state/session.ts'
import { signal } from '@preact/signals'
import type { PlannedFault } from '#shared/sim/model/plan.ts'
import { planFault } from './plan-draft.ts'
import { formatDuration } from '#shared/i18n/format.ts'

/** Selectable start delays. A delayed fault is added to the plan and appears on the timeline. */
const startsInMs: readonly number[] = [0, 15_000, 30_000, 60_000, 120_000, 300_000]
const startsIn = signal(0)

interface FaultFormProps {
  session: Session
  type: string
  fault: Fault
  cluster: ClusterSeen | null
  onDone: (byKeyboard: boolean) => void
}

/** Form for one fault: one-click presets, parameter fields, and a preview of the effect. */
export function FaultForm({ session, type, fault, cluster, onDone }: FaultFormProps) {
  // Re-render over time: the leader changes, and with it the nodes that selectors resolve to.
  followTime(session)
  const [pointed, setPointed] = useState<number | null>(null)
  const values = formOf(type, fault)
  const lastsMs = durationOf(type, fault)
  const mission = session.mission()
  const unled = mission !== null && mission.leading === undefined
  const presets = presetsFor(fault, unled)
  const preset = pointed === null ? undefined : presets[pointed]
  const preview =
    cluster === null || mission === null
      ? null
      : previewOf(fault, resolvedFor(cluster, fault, preset?.params ?? values), cluster.nodes, mission)
  const refusal =
    cluster === null || mission === null
      ? texts.faults.noCluster
      : refusalOf(fault, resolvedFor(cluster, fault, values), cluster.nodes, mission)
  const all = session.classView.value?.clusters ?? []
  const clusters = everywhere.value ? all.length : 1
  const key = JSON.stringify(preview?.refusal === null ? preview.aim : null)
  useEffect(() => {
    aim.value = preview?.refusal === null ? preview.aim : null
    return () => {
      aim.value = null
    }
  }, [key])
  const start = async (
    chosen: Fault['presets'][number]['params'] | FormValues,
    ms: number | null,
    byKeyboard: boolean,
  ): Promise<void> => {
    const lobby = session.link.lobby.value
    const inMs = startsIn.value
    if (inMs > 0 && lobby !== null && cluster !== null) {
      planFault(
        session,
        lobby,
        cluster,
        { do: 'fault', atMs: 0, type, params: { ...chosen } as PlannedFault['params'], durationMs: ms },
        inMs,
      )
      startsIn.value = 0
      onDone(byKeyboard)
      return
    }
    if (await startFaultWithSelectors(session, type, chosen, ms)) onDone(byKeyboard)
  }
  return (
    <form
      class="palette-form"
      aria-label={fault.title}
      onSubmit={event => {
        event.preventDefault()
        if (refusal === null)
          void start(
            values,
            lastsMs,
            event.submitter instanceof HTMLElement && event.submitter.matches(':focus-visible'),
          )
      }}
    >
      <div class="palette-title">
        <Icon name={faultIcon(type)} />
        <b>{fault.title}</b>
        <button
          type="button"
          class="chip-stop"
          aria-label={texts.faults.back}
          onClick={event => onDone(event.detail === 0)}
        >
          <Icon name="cross" sizePx={14} />
        </button>
      </div>
      <div class="palette-scroll">
        <div class="presets" role="group" aria-label={texts.faults.ready}>
          {presets.map((one, at) => {
            const refused =
              cluster === null || mission === null
                ? texts.faults.noCluster
                : refusalOf(fault, resolvedFor(cluster, fault, one.params), cluster.nodes, mission)
            const ms = one.durationMs === undefined ? lastsMs : one.durationMs
            return (
              <button
                type="button"
                key={one.title}
                class="preset"
                aria-disabled={refused === null ? undefined : true}
                title={refused ?? undefined}
                onClick={event => {
                  if (refused === null) void start(one.params, ms, event.detail === 0)
                }}
                onFocus={() => setPointed(at)}
                onBlur={() => setPointed(null)}
                onPointerEnter={() => setPointed(at)}
                onPointerLeave={() => setPointed(null)}
              >
                <b>{one.title}</b>
                {one.durationMs !== undefined && one.durationMs !== null && (
                  <small>{formatDuration(one.durationMs)}</small>
                )}
              </button>
            )
          })}
        </div>
        {Object.keys(fault.fields).length > 0 && <h3>{texts.faults.dials}</h3>}
        {Object.entries(fault.fields).map(([name, field]) => (
          <FormField
            key={name}
            field={field}
            value={values[name] ?? ''}
            nodes={cluster?.nodes ?? []}
            unled={unled}
            resolved={
              cluster === null
                ? []
                : [resolvedFor(cluster, fault, values)[name] ?? []].flat().filter(one => typeof one === 'string')
            }
            onChange={value => fillIn(type, fault, name, value)}
          />
        ))}
      </div>
      <div class="palette-start">
        <label class="palette-field">
          <span>{texts.faults.lasts}</span>
          <select
            value={String(lastsMs)}
            onChange={event =>
              setDuration(type, event.currentTarget.value === 'null' ? null : Number(event.currentTarget.value))
            }
          >
            {[...new Set([...durationsOf(fault), durationFor(fault, lastsMs)])].map(ms => (
              <option key={ms} value={String(ms)}>
                {lastsText(ms)}
              </option>
            ))}
          </select>
        </label>
        <select
          class="palette-when"
          aria-label={texts.faults.when}
          value={String(startsIn.value)}
          onChange={event => {
            startsIn.value = Number(event.currentTarget.value)
          }}
        >
          {startsInMs.map(ms => (
            <option key={ms} value={String(ms)}>
              {ms === 0 ? texts.faults.now : texts.faults.inTime(formatDuration(ms))}
            </option>
          ))}
        </select>
        <Button type="submit" refusal={refusal}>
          {texts.faults.start}
        </Button>
      </div>
      {preview !== null && (
        <Previewed
          preview={preview}
          of={preset?.title ?? null}
          students={studentsTouched(
            session,
            fault,
            preset?.params ?? values,
            everywhere.value ? all : all.filter(one => one === cluster),
          )}
          others={clusters > 1 && cluster !== null ? texts.faults.everywhere(clusters, cluster.name) : null}
          leaderless={
            cluster?.led === true &&
            cluster.leaders().length === 0 &&
            asksWhoLeads(fault, preset?.params ?? values, cluster.nodes)
              ? (cluster.nodes[0] ?? null)
              : null
          }
        />
      )}
    </form>
  )
}

/**
 * Describes what a fault would do: which nodes it affects, how it is announced, and how it combines with other faults.
 */
function Previewed({
  preview,
  of,
  students,
  others,
  leaderless,
}: {
  preview: Preview
  of: string | null
  students: string
  others: string | null
  leaderless: string | null
}) {
  return (
    <div class="preview" role="status">
      {preview.refusal !== null ? (
        <b class="preview-refusal">{preview.refusal}</b>
      ) : (
        <>
          <b>
            {of === null ? '' : `${of}: `}
            {of === null ? preview.touches : preview.touches.replace(/^T/, 't')} {students}
          </b>
          <span>
            {[preview.sentence, leaderless === null ? '' : texts.faults.leaderless(leaderless), others ?? '']
              .filter(part => part !== '')
              .join(' ')}
          </span>
          <small>{preview.composes}</small>
        </>
      )}
    </div>
  )
}

/**
 * Returns a sentence with the number of students that a fault would affect in the given clusters, or '' if only bots
 * play.
 */
function studentsTouched(
  session: Session,
  fault: Fault,
  params: Fault['presets'][number]['params'] | FormValues,
  clusters: readonly ClusterSeen[],
): string {
  let touched = 0
  let students = 0
  for (const cluster of clusters) {
    const ids = touchedBy(fault, resolvedFor(cluster, fault, params), cluster.nodes)
    for (const seat of session.link.lobby.value?.clusters[cluster.cluster]?.seats ?? []) {
      if (seat.playedBy !== 'student') continue
      students++
      if (ids.has(seat.node)) touched++
    }
  }
  return students === 0 ? '' : texts.faults.students(touched, students)
}
