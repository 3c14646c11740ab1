import { InboxCard, FaultChip, Icon, Notice, PartitionGlyph, TallyChart } from '../../components/index.ts'

/** Samples of inbox cards, faults and violations. */
export function CardSamples() {
  return (
    <>
      <section data-part="inbox">
        <h3>Inbox</h3>
        <InboxCard
          packet={{ family: 'ask' }}
          sentence="D asks for your vote in term 3"
          explanation="You: Grant."
          kind="RequestVote"
          age="1 s ago"
        />
        <InboxCard packet={{ family: 'beat' }} sentence="A says it leads term 2" kind="heartbeat" age="7 s ago" />
        <Notice>D wants your vote.</Notice>
        <Notice kind="error">Your network is gone. A bot plays C until you are back.</Notice>
      </section>
      <section data-part="faults">
        <h3>Faults</h3>
        <FaultChip
          icon="delay"
          title="Delay A B of Tern"
          detail="asked 2,500 ms, got 2,504"
          secondsLeft={26}
          secondsTotal={45}
        />
        <h3>Partition</h3>
        <PartitionGlyph label="a partition" />
        <h3>Tally</h3>
        <TallyChart
          label="What the class thinks"
          options={[
            { label: 'It cannot know', count: 9, note: 'your answer', own: true },
            { label: 'Its lease runs out', count: 14, note: null, own: false },
            { label: 'A client tells it', count: 0, note: null, own: false },
          ]}
        />
        <p class="quiet">
          <Icon name="cut" /> <Icon name="skew" /> <Icon name="disk" /> <Icon name="memory" /> <Icon name="loss" />{' '}
          <Icon name="oneway" /> <Icon name="book" /> <Icon name="people" /> <Icon name="eye" />
        </p>
      </section>
    </>
  )
}
