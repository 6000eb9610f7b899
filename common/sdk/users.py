"""User resources and their accounts."""

lazy from common.features.users.accounts import confirm_revocation as confirm_revocation
lazy from common.features.users.accounts import observe_accounts as observe_accounts
lazy from common.features.users.accounts import read_password as read_password
lazy from common.features.users.api import AllowedNamespace as AllowedNamespace
lazy from common.features.users.api import UserSpec as UserSpec
lazy from common.features.users.api import user_kind as user_kind
lazy from common.features.users.application import Connection as Connection
lazy from common.features.users.application import CopiedCertificate as CopiedCertificate
lazy from common.features.users.application import IssuedCertificate as IssuedCertificate
lazy from common.features.users.application import UserApplication as UserApplication
lazy from common.features.users.identity import is_generated as is_generated
lazy from common.features.users.identity import password_of as password_of
lazy from common.features.users.observation import Account as Account
lazy from common.features.users.observation import Accounts as Accounts
lazy from common.features.users.policy import UserPolicy as UserPolicy
lazy from common.features.users.reconciler import user_reconciler as user_reconciler
lazy from common.features.users.rules import PROVISIONING as PROVISIONING
