import type { DebriefWords } from './hindsight-en.ts'
import { command, count, end, entries } from './names-es.ts'

const message = (node: string, first: number, last: number): string =>
  `${last < first ? 'un latido' : entries(first, last)} de ${node}`

export const debrief: DebriefWords = {
  bets: {
    fate: (index, seconds) => `¿Seguirá tu entrada ${index} en tu registro dentro de ${seconds} s?`,
    copies: index => `¿Tiene ahora una mayoría tu entrada ${index}?`,
    longer: length => `Tienes ${count(length)}. ¿Tiene alguien más que tú?`,
    leader: 'No conoces a ningún líder. ¿Manda alguien ahora?',
    noYes: ['No', 'Sí'],
  },
  did: {
    grant: (node, last) => `Votaste por ${node} (${end(last)}).`,
    deny: (node, last) => `Negaste tu voto a ${node} (${end(last)}).`,
    take: (node, first, last) => `Aceptaste ${message(node, first, last)}.`,
    refuse: (node, first, last) => `Rechazaste ${message(node, first, last)}.`,
    cut: (first, last) => `Cortaste ${entries(first, last)}.`,
    commit: ({ index, term }) => `Confirmaste la entrada ${index} del mandato ${term}.`,
    waited: ({ index, term }) => `No confirmaste la entrada ${index} del mandato ${term}.`,
    stand: term => `Te presentaste para el mandato ${term}.`,
    lead: term => `Tomaste el mando en el mandato ${term}.`,
    answer: operation => `Respondiste a «${command(operation)}».`,
    timing: (timeout, beat) => `Pusiste una espera de ${timeout}, y un latido cada ${beat}.`,
  },
  was: {
    termOver: term => `El mandato ${term} había acabado.`,
    votedFor: node => `${node} ya tenía tu voto.`,
    further: own => `Tu registro iba por delante: ${end(own)}.`,
    lacked: (node, index) => `A ${node} le faltaba la entrada confirmada ${index}.`,
    hadAll: node => `${node} tenía todo lo confirmado.`,
    noPrev: ({ index, term }) => `No tenías la entrada anterior: la ${index} del mandato ${term}.`,
    differed: (index, node, copies, nodes) =>
      `${node} tenía otra entrada ${index}. La tuya estaba en ${copies} de ${nodes} discos.`,
    late: node => `La carta llegó tarde, y nada difería. ${node} puede contar con lo que la sigue.`,
    fitted: 'Encajaba en tu registro.',
    copies: (copies, nodes) => `Estaba en ${copies} de ${nodes} discos.`,
    oldTerm: term => `Pero tu mandato era el ${term}: las copias de una entrada anterior no prueban nada.`,
    rival: node => `Pero ${node} acababa en un mandato posterior sin ella, y aún podía salir elegido.`,
    led: (node, term) => `${node} mandaba en el mandato ${term}.`,
    nobodyLed: 'No mandaba nadie.',
    elected: 'Una mayoría había votado por ti.',
    notElected: 'Ninguna mayoría había votado por ti.',
    applied: 'Su entrada estaba confirmada.',
    notApplied: 'Ninguna entrada confirmada lo respaldaba.',
    kept: 'Seguía ahí.',
    gone: 'Ya no estaba.',
    longest: length => `El registro más largo tenía ${count(length)}.`,
    log: (last, leads) => `${leads ? 'Mandaba. ' : ''}Su registro: ${end(last)}.`,
  },
  headlines: {
    notSafe: (index, copies, nodes) => [
      `Para ti la entrada ${index} estaba confirmada.`,
      `Solo estaba en ${copies} de ${nodes}.`,
    ],
    otherCommand: (index, node) => [`Tu entrada ${index} parecía la de ${node}.`, 'Llevaba otra orden.'],
    doomed: (first, last, node) => [
      `Guardabas ${entries(first, last)}.`,
      `${node} mandaba sin ${first === last ? 'ella' : 'ellas'}.`,
    ],
    replaced: (term, node) => [`Aún mandabas en el mandato ${term}.`, `${node} te había sustituido.`],
    behind: (length, index) => [`Tenías ${count(length)}.`, `Había ${index} confirmadas.`],
  },
  botLog: {
    logs: (node, last, own) => `El registro de ${node}: ${end(last)}. El mío: ${end(own)}.`,
    grant: 'Voto por él.',
    deny: 'Niego mi voto.',
    letter: (prev, last, own) =>
      `Una carta va tras la entrada ${prev.index} del mandato ${prev.term}, hasta la ${last}. Mi registro: ${end(own)}.`,
    take: 'La acepto, la guardo y digo que sí.',
    takeUnsaved: 'La acepto y digo que sí en el acto.',
    cut: length => `Corto ${count(length)} y digo que sí.`,
    refuse: 'La rechazo.',
    commit: ({ index, term }, copies, led) =>
      `Mando en el mandato ${led}. Copias de la entrada ${index} del mandato ${term}: ${copies}. La confirmo.`,
    answer: (operation, index) =>
      `Respondo a «${command(operation)}» ${index === null ? 'con mi propia copia' : `por la entrada ${index}`}.`,
  },
}
