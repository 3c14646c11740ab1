import type { HindsightWords } from './hindsight-en.ts'

export const hindsight: HindsightWords = {
  bets: {
    yesNo: ['Sí', 'No'],
    follows: leader => `Sigues a ${leader}. ¿Quién manda dentro de 30 s?`,
    who: ['El mismo nodo', 'Otro nodo', 'Nadie'],
    leaderless: 'No oyes a ningún líder. ¿Cree algún nodo que manda?',
    stands: 'Te presentas. ¿Mandarás dentro de 15 s?',
    leads: 'Mandas. ¿Cree otro nodo que manda?',
    term: term => `Estás en el mandato ${term}. ¿Hay algún nodo en uno mayor?`,
  },
  did: {
    stampLeased: time => `Sellaste con ${time} de permiso por delante.`,
    stampUnleased: 'Sellaste sin permiso.',
    stampFollower: 'Sellaste, pero no eras el líder.',
    redirect: node => `Mandaste a un cliente a ${node}.`,
    standEarly: time => `Te presentaste solo ${time} después de oír a un líder.`,
    stand: (term, time) => `Empezaste el mandato ${term} tras esperar ${time}.`,
    lead: (term, votes, nodes) => `Mandaste en ${term} con los votos de ${votes} de ${nodes} nodos.`,
    grant: (node, term) => `Votaste por ${node} en el mandato ${term}.`,
    grantEarly: (node, time) => `Votaste por ${node} solo ${time} después de oír a un líder.`,
    deny: (node, term) => `Negaste tu voto a ${node} en el mandato ${term}.`,
  },
  believed: {
    led: 'Creías que mandabas.',
    followed: node => `Seguías a ${node}.`,
  },
  was: {
    led: (node, term) => `${node} mandaba en ${term}.`,
    ledInVain: node => `${node} aún mandaba, pero sin alcanzar una mayoría.`,
    nobody: 'No mandaba nadie.',
    nobodyElse: 'No mandaba ningún otro nodo.',
    soDid: node => `${node} también.`,
    replaced: node => `${node} lo había sustituido.`,
    voted: node => `Tu voto ya era de ${node}.`,
    over: term => `Ya estabas en el mandato ${term}.`,
    highest: term => `El mandato mayor era el ${term}.`,
    leader: term => `Mandaba en ${term}.`,
    candidate: term => `Se presentaba en el mandato ${term}.`,
    follower: term => `Estaba en el mandato ${term}.`,
  },
  diary: {
    lead: (votes, nodes) => `${votes} de ${nodes} nodos votaron por mí. Mando.`,
    vote: (node, term, isOnDisk) =>
      `Voto por ${node} en el mandato ${term}. Lo guardo en mi ${isOnDisk ? 'disco' : 'memoria'}.`,
    voteAgain: (node, term, before) => `Voté por ${before} en el mandato ${term}. Ahora voto también por ${node}.`,
    stamp: isLeased => `${isLeased ? 'Tengo' : 'No tengo'} permiso. Sello un paquete.`,
    redirect: node => `No mando. Envío a un cliente a ${node}.`,
    deaf: (heard, term) => `Oí hablar del mandato ${heard}. Mando en ${term}.`,
  },
}
