// Everything that a round can take its faults from. It is a dialog and not a drop-down list, because an entry needs
// room for its reason, and because passing over one with the arrow keys must not change the mission.

import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import { fitPlan } from '#shared/chaos/fit-plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { describeOutage } from '#shared/describe/outage.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { outages } from '#shared/outages/index.ts'
import { sameJson } from '#shared/util/json.ts'
import { texts as commonTexts } from '#text/common'
import { texts } from '#text/fault-list'
import { createRandomPlan, describeMisfit, nameOfChoice } from '../../model/faults/chosen-faults.ts'
import { readPlanFile } from '../../model/faults/plan-file.ts'
import type { LoadedPlan } from '../../model/faults/plan-file.ts'
import { fetchStoredFaults } from '../../model/faults/stored-faults.ts'
import type { EarlierRound } from '../../model/faults/stored-faults.ts'
import { LinkButton } from '../controls.tsx'
import { Dialog } from '../dialog.tsx'
import { FilePicker } from '../file-picker.tsx'
import { useLoaded } from '../hooks/use-loaded.ts'
import { Icon } from '../icon.tsx'
import type { FaultsFieldProps } from './faults-field.tsx'

/** How many entries a group shows until it is expanded. A term has some fifty rounds. */
const ENTRIES_SHOWN = 8

type SourcesProps = FaultsFieldProps & { onClose(): void }

export function SourcesDialog({ onClose, ...props }: SourcesProps) {
  return (
    <Dialog name="fault-sources" title={texts.label} onClose={onClose}>
      {close => <Sources {...props} onClose={close} />}
    </Dialog>
  )
}

function Sources(props: SourcesProps) {
  const { mission, audience, access, value, onChange, onClose } = props
  const stored = useLoaded(() => fetchStoredFaults(access), [access?.code])
  const [fileError, setFileError] = useState<string | null>(null)
  const choose = (choice: FaultChoice): void => {
    onClose()
    onChange(choice)
  }
  /** Chooses a plan, or returns why the round cannot have it. */
  const tryPlan = (loaded: LoadedPlan): string | null => {
    if (loaded.plan === null) return loaded.error
    const result = fitPlan(loaded.plan, props)
    if (!result.ok) return describeMisfit(result.misfit)
    choose({ plan: result.plan })
    return null
  }
  const entryOf = (choice: FaultChoice) => ({ isChosen: sameJson(choice, value), onChoose: () => choose(choice) })
  const refusalOf = (plan: FaultPlan): string | null => {
    const result = fitPlan(plan, props)
    return result.ok ? null : describeMisfit(result.misfit)
  }
  return (
    <div class="fault-sources">
      <ul>
        <Entry {...texts.sources.mission} {...entryOf('mission')} />
        <Entry {...texts.sources.none} {...entryOf('none')} />
        <Entry {...texts.sources.random} onChoose={() => choose({ plan: createRandomPlan(props) })} />
      </ul>
      <Group title={texts.groups.outages}>
        {outages
          .filter(({ isForClass }) => isForClass || audience === 'bots')
          .map(({ id, missionId }) => (
            <Entry
              key={id}
              name={describeOutage(id).title}
              note={texts.outageIn({ mission: topicHeading(missionId).name, isOther: missionId !== mission.id })}
              {...entryOf({ outage: id })}
            />
          ))}
      </Group>
      <Group title={texts.groups.rounds}>
        {stored?.rounds.map(round => (
          <RoundEntry key={round.played.clusters[0]?.id} round={round} onLoad={tryPlan} />
        ))}
      </Group>
      <Group title={texts.groups.lessons}>
        {stored?.lessonRounds.map(({ name, plan }, index) => (
          <Entry
            key={index}
            name={name}
            note={nameOfChoice({ plan })}
            refusal={refusalOf(plan)}
            onChoose={() => tryPlan({ plan, error: null })}
          />
        ))}
      </Group>
      {stored?.isIncomplete && (
        <p class="faults-error" role="alert">
          {texts.incomplete}
        </p>
      )}
      <FilePicker
        label={texts.fromFile}
        kind="button button-plain"
        icon="open"
        accept=".json,application/json"
        onFile={file => void readPlanFile(file, mission).then(loaded => setFileError(tryPlan(loaded)))}
      />
      {fileError !== null && (
        <p class="faults-error" role="alert">
          {fileError}
        </p>
      )}
    </div>
  )
}

function Group({ title, children = [] }: { title: string; children: ComponentChildren[] | undefined }) {
  const [isExpanded, setExpanded] = useState(false)
  if (children.length === 0) return null
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul>{isExpanded ? children : children.slice(0, ENTRIES_SHOWN)}</ul>
      {children.length > ENTRIES_SHOWN && (
        <LinkButton onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? texts.showFewer : texts.showAll({ count: children.length })}
        </LinkButton>
      )}
    </section>
  )
}

interface EntryProps {
  name: string
  note: string
  isChosen?: boolean
  /** Why the entry cannot be chosen. It replaces the note. */
  refusal?: string | null
  onChoose(): void
}

function Entry({ name, note, isChosen = false, refusal = null, onChoose }: EntryProps) {
  return (
    <li>
      <button
        type="button"
        aria-current={isChosen || undefined}
        aria-disabled={refusal !== null || undefined}
        onClick={() => refusal === null && onChoose()}
      >
        <b>{name}</b> <small aria-live="polite">{refusal ?? note}</small>
        {isChosen && <Icon name="check" />}
      </button>
    </li>
  )
}

/** An earlier round. Only its recordings say whether its faults fit, so it may be refused after a press. */
function RoundEntry({ round, onLoad }: { round: EarlierRound; onLoad(loaded: LoadedPlan): string | null }) {
  const { played, name, note } = round
  const [status, setStatus] = useState<'idle' | 'loading' | 'failed'>('idle')
  const [refusal, setRefusal] = useState(played.simVersions ? commonTexts.otherSimVersion(played.simVersions) : null)
  const request = useMemo(() => new AbortController(), [])
  useEffect(() => () => request.abort(), [])
  const load = async (): Promise<void> => {
    if (status === 'loading') return
    setStatus('loading')
    try {
      const { fetchPlanOfRound } = await import('../../model/faults/earlier-round.ts')
      const loaded = await fetchPlanOfRound(played, name, request.signal)
      request.signal.throwIfAborted()
      setRefusal(onLoad(loaded))
    } catch {
      setStatus('failed')
    }
  }
  return (
    <Entry
      name={name}
      note={status === 'idle' ? note : texts.rounds[status]}
      refusal={refusal}
      onChoose={() => void load()}
    />
  )
}
