/** English text for the Requests area. */
export const requestsEn = {
  'area.requests': 'Requests',
  'requests.list': 'Requests and responses',
  'requests.count': '{shown, number} of {count, plural, one {# request} other {# requests}}, newest first',
  'requests.pause': 'Pause list',
  'requests.follow': 'Follow new requests',
  'requests.paused': 'List paused; requests are still captured',
  'requests.older': 'Show older requests',
  'requests.gap':
    '{count, plural, one {# request from {client} was} other {# requests from {client} were}} not recorded',
  'requests.gap.period': '{from} to {to}',
  'requests.gap.reason':
    'Under heavy load, Produce and Fetch requests are only counted. The logs are complete, and transactions, rejected writes and faults are still recorded.',
  'requests.empty': 'No requests yet',
  'requests.empty.body': 'Add a producer in the sandbox, or connect any Kafka client to {bootstrap}.',
  'requests.noMatch': 'No matching requests',
  'requests.noMatch.body':
    'Only recent requests are kept. Keys and values are case-sensitive, and compressed batches are not searched.',

  'requests.clientIds': 'Client',
  'requests.apis': 'API',
  'requests.topics': 'Topic',
  'requests.all': 'All',
  'requests.search': 'Search',
  'requests.search.hint': 'Name, error, key or value',
  'requests.onlyErrors': 'Errors and faults only',
  'requests.includeIdle': 'Show heartbeats, Metadata and empty fetches',
  'requests.clear': 'Clear filters',

  'requests.time': 'Time',
  'requests.duration': 'Duration',
  'requests.request': 'Request',
  'requests.response': 'Response',
  'requests.outcome.responded': 'OK',
  'requests.outcome.pending': 'Waiting',
  'requests.outcome.acksZero': 'No response (acks=0)',
  'requests.outcome.noResponse': 'No response',
  'requests.fault':
    'Fault: {action, select, error {injected error} other {{phase, select, request {request} other {response}} {action, select, hold {held} delay {delayed} other {lost}}}}',

  'requests.correlationId': 'correlation ID',
  'requests.size': 'size',
  'requests.sizes': 'request {request, number} B{response, plural, =-1 {} other {, response # B}}',
  'requests.side': 'Request or response',
  'requests.format': 'Format',
  'requests.fields': 'Fields',
  'requests.hex': 'Hex view',
  'requests.lostResponse':
    'The broker handled the request and produced this response, but the client never received it.',
  'requests.noFields': 'This version of the message has no fields.',
};
