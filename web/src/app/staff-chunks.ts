/** The lazy imports of all staff pages and the demo's banner. The bundler adds a dependency list to each import, and this
 * module keeps those lists out of the first view. The service worker caches these pages only for staff. */
export const staffChunks = {
  admin: () => import("~/app/routes/admin-route"),
  alerts: () => import("~/app/routes/alerts-route"),
  classics: () => import("~/app/routes/classics-route"),
  cluster: () => import("~/app/routes/cluster-route"),
  demo: () => import("~/features/accounts/account/demo-banner"),
  drink: () => import("~/app/routes/drink-route"),
  drinks: () => import("~/app/routes/drinks-route"),
  keys: () => import("~/features/bars/api-keys/api-keys-view"),
  notificationSettings: () => import("~/app/routes/notification-settings-route"),
  orderStory: () => import("~/features/orders/story/story-view"),
  pickup: () => import("~/features/orders/pickup/pickup-view"),
  reports: () => import("~/app/routes/reports-route"),
  restore: () => import("~/features/admin/administration/last-restore"),
  settings: () => import("~/app/routes/settings-route"),
  share: () => import("~/app/routes/share-route"),
  staff: () => import("~/app/routes/staff-route"),
  stock: () => import("~/app/routes/stock-route"),
  stockUpload: () => import("~/app/routes/stock-upload-route"),
  tables: () => import("~/features/bars/tables/tables-view"),
  tabs: () => import("~/app/routes/tabs-route"), // One chunk, so that a tab opens offline once the list has loaded.
  upload: () => import("~/app/routes/upload-route"),
  webhooks: () => import("~/features/notifications/webhooks/webhooks-view"),
  work: () => import("~/app/routes/work-route"),
};
