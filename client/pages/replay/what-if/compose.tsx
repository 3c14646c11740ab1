import { useMemo, useState } from 'preact/hooks'
import type { InputIndex } from '#shared/fork/change.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { Button, Icon, Segmented, Sheet } from '../../../components/index.ts'
import { FormField } from '../../../components/fault-fields.tsx'
import { faults } from '../../../localized/faults.ts'
import { faultsFrom } from '../../../model/what-if/alternatives.ts'
import type { Alternative, Decision } from '../../../model/what-if/alternatives.ts'
import {
  addedFault,
  goneIn,
  joined,
  otherPlayer,
  refusalOf,
  withPart,
  withoutFaults,
} from '../../../model/what-if/composed.ts'
import {
  castOf,
  durationFor,
  durationsOf,
  paramsFor,
  defaultFormValues,
  lastsText,
} from '../../../model/faults/form.ts'
import type { FormValues } from '../../../model/faults/form.ts'
import { faultName, grouped } from '../../../model/faults/groups.ts'
import { neverAllowed, previewOf } from '../../../model/faults/preview.ts'
import { leaderAt } from '../../../model/replay/replay.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as instructorView } from '../../../texts/cockpit.ts'
import { texts as all } from '../../../texts/replay.ts'
import { DecisionPart } from './compose-decision.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.compose
/** Initial duration of an added fault. */
const DEFAULT_DURATION_MS = 30_000

export interface ComposeProps {
  round: Round
  atMs: SimMs
  /** The selected node, whose decisions are listed; null for all nodes. */
  node: NodeId | null
  decisions: readonly Decision[]
  onDone: (made: Alternative) => void
  onClose: () => void
}

/** Composes a what-if from changes to faults, players and decisions from the cursor on. */
export function Compose({ round, atMs, node, decisions, onDone, onClose }: ComposeProps) {
  const [parts, setParts] = useState<readonly Alternative[]>([])
  const [kind, setKind] = useState<'fault' | 'without' | 'player' | 'decision'>('fault')
  const add = (part: Alternative): void => setParts(now => withPart(now, part))
  return (
    <Sheet title={texts.title(formatClock(atMs))} closeLabel={texts.close} onClose={onClose}>
      <Segmented
        label={texts.what}
        value={kind}
        onChange={setKind}
        options={[
          { value: 'fault', label: texts.fault },
          { value: 'without', label: texts.without },
          { value: 'player', label: texts.player },
          { value: 'decision', label: texts.decision },
        ]}
      />
      {kind === 'fault' ? (
        <FaultPart round={round} atMs={atMs} onAdd={add} />
      ) : kind === 'without' ? (
        <WithoutPart round={round} atMs={atMs} parts={parts} onParts={setParts} />
      ) : kind === 'player' ? (
        <PlayerPart round={round} onAdd={add} />
      ) : (
        <DecisionPart round={round} node={node} decisions={decisions} onAdd={add} />
      )}
      <section class="compose-parts" aria-label={texts.parts}>
        <h3>{texts.parts}</h3>
        {parts.length === 0 ? (
          <p class="quiet">{texts.none}</p>
        ) : (
          <ul>
            {parts.map(part => (
              <li key={part.key}>
                <span>{part.label}</span>
                <button
                  type="button"
                  class="chip-stop"
                  aria-label={texts.remove(part.label)}
                  onClick={() => setParts(parts.filter(one => one !== part))}
                >
                  <Icon name="cross" sizePx={14} />
                </button>
              </li>
            ))}
          </ul>
        )}
        <Button
          kind="primary"
          icon="fork"
          refusal={parts.length === 0 ? texts.none : refusalOf(round, joined(parts), atMs)}
          onClick={() => onDone(joined(parts))}
        >
          {texts.weigh}
        </Button>
      </section>
    </Sheet>
  )
}

function FaultPart({
  round,
  atMs,
  onAdd,
}: Pick<ComposeProps, 'round' | 'atMs'> & { onAdd: (part: Alternative) => void }) {
  const { nodes } = round.replayed.recording.header
  const leader = useMemo(() => leaderAt(round, atMs), [round, atMs])
  const offered = grouped(
    Object.entries(faults).filter(([, fault]) => neverAllowed(fault, round.mission) === null),
    ([, fault]) => fault,
  )
  const [type, setType] = useState('partition')
  const fault = faults[type] ?? offered[0]?.entries[0]?.[1]
  const [values, setValues] = useState<FormValues>(fault === undefined ? {} : defaultFormValues(fault))
  const [wantedMs, setWantedMs] = useState<number | null>(DEFAULT_DURATION_MS)
  if (fault === undefined) return null
  const params = paramsFor(fault, values, castOf(nodes, leader, 0))
  const preview = previewOf(fault, params, nodes, round.mission)
  const lastsMs = durationFor(fault, wantedMs)
  const choose = (next: string): void => {
    setType(next)
    const chosen = faults[next]
    if (chosen !== undefined) setValues(defaultFormValues(chosen))
  }
  return (
    <form
      class="compose-form"
      onSubmit={event => {
        event.preventDefault()
        if (preview.refusal === null) onAdd(addedFault(round, { type, fault, params, durationMs: lastsMs }, atMs))
      }}
    >
      <label class="palette-field">
        <span>{texts.which}</span>
        <select value={type} onChange={event => choose(event.currentTarget.value)}>
          {offered.map(({ group, title, entries }) => (
            <optgroup key={group} label={title}>
              {entries.map(([id, one]) => (
                <option key={id} value={id}>
                  {faultName(id) ?? one.title}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </label>
      {Object.entries(fault.fields).map(([name, field]) => (
        <FormField
          key={`${type} ${name}`}
          field={field}
          value={values[name] ?? ''}
          nodes={nodes}
          unled={round.mission.leading === undefined}
          resolved={[params[name] ?? []].flat().filter(one => typeof one === 'string')}
          onChange={value => setValues({ ...values, [name]: value })}
        />
      ))}
      <label class="palette-field">
        <span>{instructorView.faults.lasts}</span>
        <select
          value={String(lastsMs)}
          onChange={event =>
            setWantedMs(event.currentTarget.value === 'null' ? null : Number(event.currentTarget.value))
          }
        >
          {[...new Set([...durationsOf(fault), lastsMs])].map(ms => (
            <option key={ms} value={String(ms)}>
              {lastsText(ms)}
            </option>
          ))}
        </select>
      </label>
      <p class="compose-preview" role="status">
        {preview.refusal ?? (
          <>
            <b>{preview.touches}</b> {preview.sentence}
          </>
        )}
      </p>
      <Button type="submit" refusal={preview.refusal}>
        {texts.add}
      </Button>
    </form>
  )
}

/** Selects recorded faults to remove. */
function WithoutPart({
  round,
  atMs,
  parts,
  onParts,
}: Pick<ComposeProps, 'round' | 'atMs'> & {
  parts: readonly Alternative[]
  onParts: (parts: readonly Alternative[]) => void
}) {
  const recorded = useMemo(() => faultsFrom(round, atMs), [round, atMs])
  const gone = goneIn(parts)
  if (recorded.length === 0) return <p class="quiet">{texts.noFault}</p>
  const take = (isGone: (no: InputIndex) => boolean): void =>
    onParts(withoutFaults(parts, recorded, new Set(recorded.flatMap(({ no }) => (isGone(no) ? [no] : [])))))
  return (
    <fieldset class="compose-ideas compose-faults">
      <legend>{texts.recorded}</legend>
      {recorded.length > 1 && (
        <label>
          <input
            type="checkbox"
            checked={gone.size === recorded.length}
            onChange={() => take(() => gone.size < recorded.length)}
          />
          <span>{texts.all}</span>
        </label>
      )}
      {recorded.map(({ no, description, acts, atMs: fromMs }) => (
        <label key={no}>
          <input type="checkbox" checked={gone.has(no)} onChange={() => take(one => gone.has(one) !== (one === no))} />
          <time class="mono">{formatClock(fromMs)}</time>
          <span>
            {description}
            {acts && <small> {texts.acts}</small>}
          </span>
        </label>
      ))}
    </fieldset>
  )
}

function PlayerPart({ round, onAdd }: { round: Round; onAdd: (part: Alternative) => void }) {
  const { nodes } = round.replayed.recording.header
  const { misconceptions } = round.mission
  const [node, setNode] = useState<NodeId>(nodes[0] ?? '')
  const [belief, setBelief] = useState('')
  return (
    <form
      class="compose-form"
      onSubmit={event => {
        event.preventDefault()
        onAdd(otherPlayer(round, node, belief === '' ? null : belief))
      }}
    >
      <Segmented
        label={texts.seat}
        value={node}
        onChange={setNode}
        options={nodes.map(one => ({ value: one, label: one }))}
      />
      <fieldset class="compose-ideas">
        <legend>{texts.plays(node)}</legend>
        {[
          ['', texts.rules] as const,
          ...Object.entries(misconceptions).map(([id, { statement: idea }]) => [id, texts.idea(idea)] as const),
        ].map(([id, label]) => (
          <label key={id}>
            <input type="radio" name="belief" value={id} checked={belief === id} onChange={() => setBelief(id)} />
            <span>{label}</span>
          </label>
        ))}
      </fieldset>
      <Button type="submit">{texts.add}</Button>
    </form>
  )
}
