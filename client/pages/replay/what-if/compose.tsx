import { useMemo, useState } from 'preact/hooks'
import { labelledFaults as faults } from '#shared/describe/faults.ts'
import type { InputIndex } from '#shared/fork/change.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { Button, Icon, SegmentedControl, Dialog } from '../../../components/index.ts'
import { FaultParameterField } from '../../../components/fault-fields.tsx'
import { removableFaults } from '../../../model/what-if/alternatives.ts'
import type { Alternative, RecordedDecision } from '../../../model/what-if/alternatives.ts'
import {
  addFaultAlternative,
  removedFaults,
  combineAlternatives,
  botAlternative,
  validateAlternative,
  addAlternativePart,
  withRemovedFaults,
} from '../../../model/what-if/compose.ts'
import {
  createTargetContext,
  clampDuration,
  allowedDurations,
  resolveFormValues,
  defaultFormValues,
  formatFaultDuration,
} from '../../../model/faults/form.ts'
import type { FormValues } from '../../../model/faults/form.ts'
import { shortFaultName, groupByFaultGroup } from '../../../model/faults/groups.ts'
import { disallowedReason, previewFault } from '../../../model/faults/preview.ts'
import { leaderAt } from '../../../model/replay/replay.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as instructorView } from '#text/instructor-view'
import { texts as all } from '#text/replay'
import { DecisionEditor } from './compose-decision.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.compose
/** Initial duration of an added fault. */
const DEFAULT_DURATION_MS = 30_000

export interface ComposeWhatIfDialogProps {
  round: ReplayRound
  atMs: SimMs
  /** The selected node, whose decisions are listed; null for all nodes. */
  node: NodeId | null
  decisions: readonly RecordedDecision[]
  onDone: (alternative: Alternative) => void
  onClose: () => void
}

/** Composes a what-if from changes to faults, players and decisions from the cursor on. */
export function ComposeWhatIfDialog({ round, atMs, node, decisions, onDone, onClose }: ComposeWhatIfDialogProps) {
  const [parts, setParts] = useState<readonly Alternative[]>([])
  const [kind, setKind] = useState<'fault' | 'without' | 'player' | 'decision'>('fault')
  const add = (part: Alternative): void => setParts(current => addAlternativePart(current, part))
  return (
    <Dialog name="compose" title={texts.title({ clock: formatClock(atMs) })} closeLabel={texts.close} onClose={onClose}>
      <SegmentedControl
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
        <RemoveFaultsPart round={round} atMs={atMs} parts={parts} onParts={setParts} />
      ) : kind === 'player' ? (
        <PlayerPart round={round} onAdd={add} />
      ) : (
        <DecisionEditor round={round} node={node} decisions={decisions} onAdd={add} />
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
                  aria-label={texts.remove({ part: part.label })}
                  onClick={() => setParts(parts.filter(item => item !== part))}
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
          disabledReason={
            parts.length === 0 ? texts.none : validateAlternative(round, combineAlternatives(parts), atMs)
          }
          onClick={() => onDone(combineAlternatives(parts))}
        >
          {texts.weigh}
        </Button>
      </section>
    </Dialog>
  )
}

function FaultPart({
  round,
  atMs,
  onAdd,
}: Pick<ComposeWhatIfDialogProps, 'round' | 'atMs'> & { onAdd: (part: Alternative) => void }) {
  const { nodes } = round.replayed.recording.header
  const leader = useMemo(() => leaderAt(round, atMs), [round, atMs])
  const offered = groupByFaultGroup(
    Object.entries(faults).filter(([, fault]) => disallowedReason(fault, round.mission) === null),
    ([, fault]) => fault,
  )
  const [type, setType] = useState('partition')
  const fault = faults[type] ?? offered[0]?.entries[0]?.[1]
  const [values, setValues] = useState<FormValues>(fault === undefined ? {} : defaultFormValues(fault))
  const [wantedMs, setWantedMs] = useState<number | null>(DEFAULT_DURATION_MS)
  if (fault === undefined) return null
  const params = resolveFormValues(fault, values, createTargetContext(nodes, leader, 0))
  const preview = previewFault(fault, params, nodes, round.mission)
  const durationMs = clampDuration(fault, wantedMs)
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
        if (preview.refusal === null)
          onAdd(addFaultAlternative(round, { type, fault, params, durationMs: durationMs }, atMs))
      }}
    >
      <label class="palette-field">
        <span>{texts.which}</span>
        <select value={type} onChange={event => choose(event.currentTarget.value)}>
          {offered.map(({ group, title, entries }) => (
            <optgroup key={group} label={title}>
              {entries.map(([id, item]) => (
                <option key={id} value={id}>
                  {shortFaultName(id) ?? item.title}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </label>
      {Object.entries(fault.fields).map(([name, field]) => (
        <FaultParameterField
          key={`${type} ${name}`}
          field={field}
          value={values[name] ?? ''}
          nodes={nodes}
          isLeaderless={round.mission.faults.leaderTracker === undefined}
          resolved={[params[name] ?? []].flat().filter(item => typeof item === 'string')}
          onChange={value => setValues({ ...values, [name]: value })}
        />
      ))}
      <label class="palette-field">
        <span>{instructorView.faults.lasts}</span>
        <select
          value={String(durationMs)}
          onChange={event =>
            setWantedMs(event.currentTarget.value === 'null' ? null : Number(event.currentTarget.value))
          }
        >
          {[...new Set([...allowedDurations(fault), durationMs])].map(ms => (
            <option key={ms} value={String(ms)}>
              {formatFaultDuration(ms)}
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
      <Button type="submit" disabledReason={preview.refusal}>
        {texts.add}
      </Button>
    </form>
  )
}

/** Selects recorded faults to remove. */
function RemoveFaultsPart({
  round,
  atMs,
  parts,
  onParts,
}: Pick<ComposeWhatIfDialogProps, 'round' | 'atMs'> & {
  parts: readonly Alternative[]
  onParts: (parts: readonly Alternative[]) => void
}) {
  const recorded = useMemo(() => removableFaults(round, atMs), [round, atMs])
  const removed = removedFaults(parts)
  if (recorded.length === 0) return <p class="quiet">{texts.noFault}</p>
  const updateRemoved = (isRemoved: (inputNo: InputIndex) => boolean): void =>
    onParts(
      withRemovedFaults(
        parts,
        recorded,
        new Set(recorded.flatMap(({ inputNo }) => (isRemoved(inputNo) ? [inputNo] : []))),
      ),
    )
  return (
    <fieldset class="compose-ideas compose-faults">
      <legend>{texts.recorded}</legend>
      {recorded.length > 1 && (
        <label>
          <input
            type="checkbox"
            checked={removed.size === recorded.length}
            onChange={() => updateRemoved(() => removed.size < recorded.length)}
          />
          <span>{texts.all}</span>
        </label>
      )}
      {recorded.map(({ inputNo, description, isActive, atMs: fromMs }) => (
        <label key={inputNo}>
          <input
            type="checkbox"
            checked={removed.has(inputNo)}
            onChange={() => updateRemoved(item => removed.has(item) !== (item === inputNo))}
          />
          <time class="mono">{formatClock(fromMs)}</time>
          <span>
            {description}
            {isActive && <small> {texts.acts}</small>}
          </span>
        </label>
      ))}
    </fieldset>
  )
}

function PlayerPart({ round, onAdd }: { round: ReplayRound; onAdd: (part: Alternative) => void }) {
  const { nodes } = round.replayed.recording.header
  const {
    protocol: { misconceptions },
  } = round.mission
  const [node, setNode] = useState<NodeId>(nodes[0] ?? '')
  const [misconception, setMisconception] = useState('')
  return (
    <form
      class="compose-form"
      onSubmit={event => {
        event.preventDefault()
        onAdd(botAlternative(round, node, misconception === '' ? null : misconception))
      }}
    >
      <SegmentedControl
        label={texts.seat}
        value={node}
        onChange={setNode}
        options={nodes.map(item => ({ value: item, label: item }))}
      />
      <fieldset class="compose-ideas">
        <legend>{texts.plays({ node })}</legend>
        {[
          ['', texts.rules] as const,
          ...Object.entries(misconceptions).map(
            ([id, { statement }]) => [id, texts.idea({ idea: statement })] as const,
          ),
        ].map(([id, label]) => (
          <label key={id}>
            <input
              type="radio"
              name="belief"
              value={id}
              checked={misconception === id}
              onChange={() => setMisconception(id)}
            />
            <span>{label}</span>
          </label>
        ))}
      </fieldset>
      <Button type="submit">{texts.add}</Button>
    </form>
  )
}
