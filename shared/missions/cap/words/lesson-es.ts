import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'Tu nodo atiende un banco y un chat. Todos comparten una cuenta: cada nodo tiene una parte, y presta de ella. Mientras la red funciona, CAP no te quita nada: espera un momento y estarás seguro. Solo una partición te hace elegir: responde ya, o rechaza. El precio está en la tecla.',
  ruleCard: {
    title: 'Reglas de la cuenta',
    rules: [
      { strong: 'Paga de tu parte.', rest: 'Es seguro, también en una partición.' },
      { strong: '¿No basta? Pide prestado', rest: 'a un nodo que oigas. Si nadie puede, rechaza.' },
      { strong: 'Sin corte, CAP no quita nada.', rest: 'Espera a que todos respondan: eso es «seguro».' },
      { strong: '¿Alguien calla? Márcalo', rest: '«por ahora», salvo que rechazar cueste menos.' },
      { strong: 'El chat sigue.', rest: 'Retén una respuesta hasta que llegue su mensaje.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'CAP solo plantea su pregunta durante una partición. Con la red entera, «seguro» cuesta solo una espera corta.',
      question: 'Ningún enlace falla. ¿A qué obliga CAP a renunciar a este banco?',
      answers: ['A nada', 'A algunas respuestas', 'A estar seguro', 'A una de tres, a elegir'],
    },
    {
      atMs: 12_000,
      cue: 'Parte el grupo en dos. El banco se degrada: paga menos y marca sus saldos. El chat sigue.',
      faultType: 'partition',
      question: 'Estás aislado. ¿Qué petición no puedes atender, tengas lo que tengas?',
      answers: ['Un ingreso', 'Una retirada pequeña', 'Un saldo seguro', 'Un mensaje del chat'],
    },
    {
      atMs: 85_000,
      cue: 'El corte terminó y los nodos se reconcilian. Cada lista tiene un solo autor: vale la copia más larga.',
      question: 'Ambos lados pagaron y aceptaron mensajes. ¿Qué trabajo se descarta?',
      answers: ['El del lado menor', 'El más antiguo', 'Ninguno'],
    },
    { atMs: 145_000, cue: 'Aísla un nodo. No tiene mayoría, y aun así paga de su parte.', faultType: 'partition' },
    {
      atMs: 220_000,
      cue: 'Otra vez dos mitades. Luego cambia los precios y repite: con el rechazo a 5 y el error a 2, compensa pagar a todos.',
      faultType: 'partition',
      question: 'Un cajero pierde la conexión con su banco. Un cliente quiere 20. ¿Qué debería hacer?',
      answers: ['Rechazar siempre', 'Pagar siempre', 'Pagar hasta un límite'],
    },
  ],
  questions: [
    {
      question: 'El banco rechazó a clientes aunque la cuenta tenía dinero. ¿Qué ganó con eso?',
      facts: 'unpaid',
      answers: ['Ningún descubierto, nunca', 'Respuestas más rápidas', 'Menos mensajes', 'Nada'],
    },
    {
      question: '¿Cuándo era imposible decir «seguro», por mucho que un nodo esperase?',
      facts: 'fresh-or-marked',
      answers: ['Siempre', 'Solo durante una partición', 'Solo en el lado menor', 'Nunca'],
    },
    {
      question:
        'Dynamo acepta escrituras a ambos lados de una partición y las reconcilia después. ¿Qué hizo lo mismo aquí?',
      facts: 'chat-open',
      answers: ['El chat', 'El saldo seguro', 'Los préstamos'],
    },
    {
      question:
        'Kafka puede configurarse para rechazar una escritura si hay pocas copias al día. ¿Qué se le parece más aquí?',
      facts: 'no-overdraft',
      answers: ['No pagar sin préstamo', 'Decir «por ahora»', 'Aceptar todo mensaje'],
    },
    {
      question: '¿A qué renunció el chat para seguir abierto?',
      facts: 'reply-after-parent',
      answers: ['A mostrar lo más reciente', 'Al orden de mensaje y respuesta', 'A algunos mensajes, para siempre'],
    },
  ],
  glossary: {
    CAP: 'Durante una partición, un sistema no puede responder en todo nodo y a la vez actuar como una sola copia. Sin ella, sí.',
    partición: 'Un corte en la red: algunos nodos funcionan, pero no se alcanzan entre sí.',
    disponible: 'Todo nodo que funciona da una respuesta de verdad. Un rechazo no lo es.',
    degradar: 'Ofrecer menos durante un fallo, en vez de parar del todo.',
    marcar: 'Avisar al cliente de que una respuesta puede ser antigua.',
    reconciliar: 'Volver a unir las copias después de que se separaran.',
    descubierto: 'Se pagó más de lo que había en la cuenta.',
    escrow: 'Cada nodo recibe una parte de una cantidad, y puede gastarla sin preguntar.',
  },
}
